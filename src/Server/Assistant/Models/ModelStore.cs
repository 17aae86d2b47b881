using System.Globalization;
using Jarvis.Server.Assistant.Providers;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Assistant.Models;

/// <summary>The API through which a model is called.</summary>
public enum ModelKind
{
    Claude,
    OpenAi,
}

/// <summary>The stored settings of a model that was added in Settings. Its API key is in a separate file.</summary>
internal sealed record StoredModel
{
    public required string Name { get; init; }
    public required ModelKind Kind { get; init; }

    /// <summary>Null for Claude, whose address comes from the configuration.</summary>
    public Uri? Address { get; init; }
    public required string Model { get; init; }
    public required int ContextTokens { get; init; }
    public required int MaxOutputTokens { get; init; }
    public bool CallsTools { get; init; } = true;

    /// <summary>US dollars per million tokens. Null for a Claude model with a built-in price.</summary>
    public decimal? InputPerMillion { get; init; }
    public decimal? OutputPerMillion { get; init; }
    public bool HasKey { get; init; }

    /// <summary>Whether names are replaced with aliases in requests.</summary>
    public bool HideNames { get; init; }

    public ThinkingMode Thinking { get; init; }

    public int? DailyTokens { get; init; }
}

/// <summary>
/// Stores the models that were added in Settings. Every method throws <see cref="SqliteException"/> if the database is
/// unavailable.
/// </summary>
internal sealed class ModelStore(AppDb db, TimeProvider time)
{
    internal const string CreateTablesSql = """
        CREATE TABLE models (
            name TEXT PRIMARY KEY COLLATE NOCASE, kind TEXT NOT NULL, address TEXT, model TEXT NOT NULL, context_tokens INTEGER NOT NULL, output_tokens INTEGER NOT NULL,
            calls_tools INTEGER NOT NULL, input_price TEXT, output_price TEXT, has_key INTEGER NOT NULL, hide_names INTEGER NOT NULL, added_at INTEGER NOT NULL) WITHOUT ROWID;
        """;

    internal const string AddThinkingAndTokenCapSql = """
        ALTER TABLE models ADD COLUMN thinking TEXT NOT NULL DEFAULT 'Auto';
        ALTER TABLE models ADD COLUMN daily_tokens INTEGER;
        """;

    /// <summary>Cached, because every chat message reads the models and only this class changes them.</summary>
    private volatile IReadOnlyList<StoredModel>? _cache;
    private readonly Lock _lock = new();
    private int _version;

    /// <summary>Returns the models, oldest first.</summary>
    public async Task<IReadOnlyList<StoredModel>> ReadAsync(CancellationToken cancellationToken)
    {
        if (_cache is { } cached)
        {
            return cached;
        }

        var version = Volatile.Read(ref _version);
        var all = await LoadAllAsync(cancellationToken);
        // A read that overlapped a write may be stale and must not be cached.
        lock (_lock)
        {
            if (version == _version)
            {
                _cache = all;
            }
        }

        return all;
    }

    /// <summary>Adds the model, or updates the model with the same name.</summary>
    public async Task SaveAsync(StoredModel model, CancellationToken cancellationToken) =>
        await WriteAsync(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText = """
                    INSERT INTO models VALUES ($name, $kind, $address, $model, $context, $output, $tools, $in, $out, $key, $hide, $at, $thinking, $dailyTokens)
                    ON CONFLICT (name) DO UPDATE SET address = $address, model = $model, context_tokens = $context, output_tokens = $output, calls_tools = $tools, input_price = $in, output_price = $out, has_key = $key, hide_names = $hide, thinking = $thinking, daily_tokens = $dailyTokens
                    """;
                command.Parameters.AddWithValue("$name", model.Name);
                command.Parameters.AddWithValue("$kind", $"{model.Kind}");
                command.Parameters.AddWithValue("$address", (object?)model.Address?.ToString() ?? DBNull.Value);
                command.Parameters.AddWithValue("$model", model.Model);
                command.Parameters.AddWithValue("$context", model.ContextTokens);
                command.Parameters.AddWithValue("$output", model.MaxOutputTokens);
                command.Parameters.AddWithValue("$tools", model.CallsTools);
                command.Parameters.AddWithValue("$in", ToDbValue(model.InputPerMillion));
                command.Parameters.AddWithValue("$out", ToDbValue(model.OutputPerMillion));
                command.Parameters.AddWithValue("$key", model.HasKey);
                command.Parameters.AddWithValue("$hide", model.HideNames);
                command.Parameters.AddWithValue("$thinking", $"{model.Thinking}");
                command.Parameters.AddWithValue("$dailyTokens", (object?)model.DailyTokens ?? DBNull.Value);
                command.Parameters.AddWithValue("$at", time.GetUtcNow().ToUnixTimeMilliseconds());
                command.ExecuteNonQuery();
            },
            cancellationToken
        );

    public async Task RemoveAsync(string name, CancellationToken cancellationToken) =>
        await WriteAsync(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText = "DELETE FROM models WHERE name = $name";
                command.Parameters.AddWithValue("$name", name);
                command.ExecuteNonQuery();
            },
            cancellationToken
        );

    private async Task WriteAsync(Action<SqliteConnection> write, CancellationToken cancellationToken)
    {
        try
        {
            await db.WriteAsync(write, cancellationToken);
        }
        finally
        {
            lock (_lock)
            {
                (_version, _cache) = (_version + 1, null);
            }
        }
    }

    private Task<IReadOnlyList<StoredModel>> LoadAllAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<StoredModel>>(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText =
                    "SELECT name, kind, address, model, context_tokens, output_tokens, calls_tools, input_price, output_price, has_key, hide_names, thinking, daily_tokens FROM models ORDER BY added_at, name";
                using var row = command.ExecuteReader();
                List<StoredModel> all = [];
                while (row.Read())
                {
                    all.Add(
                        new()
                        {
                            Name = row.GetString(0),
                            Kind = Enum.Parse<ModelKind>(row.GetString(1)),
                            Address = row.IsDBNull(2) ? null : new(row.GetString(2)),
                            Model = row.GetString(3),
                            ContextTokens = row.GetInt32(4),
                            MaxOutputTokens = row.GetInt32(5),
                            CallsTools = row.GetBoolean(6),
                            InputPerMillion = ReadPrice(row, 7),
                            OutputPerMillion = ReadPrice(row, 8),
                            HasKey = row.GetBoolean(9),
                            HideNames = row.GetBoolean(10),
                            Thinking = Enum.Parse<ThinkingMode>(row.GetString(11)),
                            DailyTokens = row.IsDBNull(12) ? null : row.GetInt32(12),
                        }
                    );
                }

                return all;
            },
            cancellationToken
        );

    private static object ToDbValue(decimal? price) =>
        price?.ToString(CultureInfo.InvariantCulture) ?? (object)DBNull.Value;

    private static decimal? ReadPrice(SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : decimal.Parse(row.GetString(column), CultureInfo.InvariantCulture);
}

/// <summary>The API key files of models that were added in Settings.</summary>
internal sealed class ModelKeyFiles(DataFolder folder) : SecretFiles(folder, "models", "key");
