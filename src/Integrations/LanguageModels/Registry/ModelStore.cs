using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Stores the models that were added in Settings. Every method throws <see cref="DbException"/> if the database is
/// unavailable.
/// </summary>
internal sealed class ModelStore(AppDb db, TimeProvider time)
{
    /// <summary>Cached, because every chat message reads the models and only this class changes them.</summary>
    private volatile IReadOnlyList<ModelSettings>? _cache;
    private readonly Lock _lock = new();
    private int _version;

    /// <summary>Returns the models, oldest first.</summary>
    public async Task<IReadOnlyList<ModelSettings>> ReadAsync(CancellationToken cancellationToken)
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
    public Task SaveAsync(ModelSettings model, CancellationToken cancellationToken) =>
        WriteAsync(
            context =>
            {
                var existing = context.Find<ModelEntity>(model.Name);
                context.Upsert(
                    new ModelEntity
                    {
                        Name = existing?.Name ?? model.Name,
                        Kind = existing?.Kind ?? model.Kind,
                        AddedAt = existing?.AddedAt ?? time.GetUtcNow(),
                        Address = model.Address?.ToString(),
                        Model = model.Model,
                        ContextTokens = model.ContextTokens,
                        MaxOutputTokens = model.MaxOutputTokens,
                        CallsTools = model.CallsTools,
                        InputPerMillion = model.InputPerMillion,
                        OutputPerMillion = model.OutputPerMillion,
                        CacheReadPerMillion = model.CacheReadPerMillion,
                        Provider = model.Provider,
                        WorkspaceId = model.WorkspaceId,
                        HasKey = model.HasKey,
                        HideNames = model.HideNames is true,
                        ShowNames = model.HideNames is false,
                        AllowBackground = model.AllowBackground,
                        Thinking = model.Thinking,
                        DailyTokens = model.DailyTokens,
                    }
                );
            },
            cancellationToken
        );

    public Task RemoveAsync(string name, CancellationToken cancellationToken) =>
        WriteAsync(context => context.Set<ModelEntity>().Where(e => e.Name == name).ExecuteDelete(), cancellationToken);

    private async Task WriteAsync(Action<AppDbContext> write, CancellationToken cancellationToken)
    {
        try
        {
            await db.WriteAsync(write, cancellationToken);
        }
        finally
        {
            lock (_lock)
            {
                _version++;
                _cache = null;
            }
        }
    }

    private Task<IReadOnlyList<ModelSettings>> LoadAllAsync(CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<ModelSettings>>(
            context =>
                context.Set<ModelEntity>().OrderBy(e => e.AddedAt).ThenBy(e => e.Name).ToList().ConvertAll(ToModel),
            cancellationToken
        );

    private static ModelSettings ToModel(ModelEntity row) =>
        new()
        {
            Name = row.Name,
            Kind = row.Kind,
            Address = row.Address is null ? null : new(row.Address),
            Model = row.Model,
            ContextTokens = row.ContextTokens,
            MaxOutputTokens = row.MaxOutputTokens,
            CallsTools = row.CallsTools,
            InputPerMillion = row.InputPerMillion,
            OutputPerMillion = row.OutputPerMillion,
            CacheReadPerMillion = row.CacheReadPerMillion,
            Provider = row.Provider,
            WorkspaceId = row.WorkspaceId,
            HasKey = row.HasKey,
            HideNames = row.HideNames || row.ShowNames ? row.HideNames : null,
            AllowBackground = row.AllowBackground,
            Thinking = row.Thinking,
            DailyTokens = row.DailyTokens,
        };
}

/// <summary>The API key files of models that were added in Settings.</summary>
internal sealed class ModelKeyFiles(SecretProtector protector) : SecretFiles(protector, "models", "key");
