using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Jarvis.Safety;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>Stores the assistant's memories. Each memory is private to one user.</summary>
public sealed class MemoryStore(AppDb db, IOptions<MemoryOptions> options, TimeProvider time)
{
    internal const string CreateTablesSql = """
        CREATE TABLE memories (
            id INTEGER PRIMARY KEY AUTOINCREMENT, person TEXT NOT NULL, tier INTEGER NOT NULL, text TEXT NOT NULL, source TEXT NOT NULL, confidence REAL NOT NULL, tainted INTEGER NOT NULL,
            proposed INTEGER NOT NULL, about TEXT, at INTEGER NOT NULL, expires_at INTEGER, forgotten_at INTEGER, vector BLOB);
        CREATE INDEX memories_of ON memories (person, tier, id);
        CREATE INDEX memories_unmeasured ON memories (id) WHERE vector IS NULL;
        CREATE VIRTUAL TABLE memory_words USING fts5 (text, content = 'memories', content_rowid = 'id', tokenize = 'porter unicode61 remove_diacritics 2');
        CREATE TRIGGER memories_added AFTER INSERT ON memories BEGIN INSERT INTO memory_words (rowid, text) VALUES (new.id, new.text); END;
        CREATE TRIGGER memories_gone AFTER DELETE ON memories BEGIN INSERT INTO memory_words (memory_words, rowid, text) VALUES ('delete', old.id, old.text); END;
        CREATE TRIGGER memories_changed AFTER UPDATE OF text ON memories BEGIN
            INSERT INTO memory_words (memory_words, rowid, text) VALUES ('delete', old.id, old.text);
            INSERT INTO memory_words (rowid, text) VALUES (new.id, new.text);
        END;
        """;

    /// <summary>
    /// Triggers count every change, including changes that bypass this class, such as the deletion of an account's
    /// rows.
    /// </summary>
    internal const string CreateChangeCounterSql = """
        CREATE TABLE memory_changes (count INTEGER NOT NULL);
        INSERT INTO memory_changes VALUES (0);
        CREATE TRIGGER memories_count_added AFTER INSERT ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;
        CREATE TRIGGER memories_count_changed AFTER UPDATE ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;
        CREATE TRIGGER memories_count_gone AFTER DELETE ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;
        """;

    /// <summary>
    /// A search looks up each word in every index segment, and writes are rare, so segments are merged as soon as there
    /// are two.
    /// </summary>
    internal const string ConfigureIndexMergeSql =
        "INSERT INTO memory_words (memory_words, rank) VALUES ('crisismerge', 2)";

    public const int MaxTextLength = 500;
    public const int MaxSummaryLength = 2_000;
    public const int MaxPerTier = 1_000;
    private const int MaxProposed = 50;
    private const int MaxCachedRows = 3 * MaxPerTier;
    private const string AcceptAssignments =
        "proposed = 0, expires_at = CASE tier WHEN 2 THEN NULL ELSE expires_at END";
    private const string Columns = "id, tier, text, source, confidence, tainted, proposed, at, expires_at";
    private const string ActiveCondition =
        "person = $person AND forgotten_at IS NULL AND (expires_at IS NULL OR expires_at > $now)";

    /// <summary>How long a memory that the user deleted can be restored.</summary>
    public static readonly TimeSpan RestoreWindow = TimeSpan.FromDays(1);

    /// <summary>
    /// Each user's rows with the change count at which they were read. Loading the rows takes longer than searching
    /// them.
    /// </summary>
    private readonly ConcurrentDictionary<string, (long Changes, List<EmbeddedMemory> Rows)> _cache = new(
        StringComparer.Ordinal
    );

    /// <summary>
    /// Redacts secrets and truncates the text to the limit of the tier. Use it for generated text, where no user can
    /// correct a rejected value.
    /// </summary>
    public static string Sanitize(string text, MemoryTier tier)
    {
        var (clean, maxLength) = (
            MemorySecretFilter.Redact(PlainText.Stripped(text).ReplaceLineEndings(" ").Trim()),
            GetMaxLength(tier)
        );
        return clean.Length <= maxLength ? clean : $"{clean[..(maxLength - 1)]}…";
    }

    /// <summary>Saves a memory. A fact with identical text is not duplicated.</summary>
    /// <exception cref="MemoryRefusedException">
    /// The text contains a secret or is too long, or the limit of facts is reached.
    /// </exception>
    public async Task<MemoryEntry> AddAsync(NewMemory memory, CancellationToken cancellationToken)
    {
        var text = ValidateText(memory.Text, memory.Tier);
        var now = time.GetUtcNow();
        var proposed = memory.Proposed && !options.Value.AcceptProposals;
        DateTimeOffset? expires =
            memory.Tier is MemoryTier.Conversation ? now.AddDays(options.Value.ConversationDays)
            : memory.Tier is MemoryTier.Episodic || proposed ? now.AddDays(options.Value.EpisodicDays)
            : null;
        MemoryEntry? saved = null;
        await db.WriteAsync(
            connection =>
            {
                if (memory.ReplacementKey is { } key)
                {
                    Execute(
                        connection,
                        "DELETE FROM memories WHERE person = $person AND tier = $tier AND about = $about",
                        ("$person", memory.UserName),
                        ("$tier", (int)memory.Tier),
                        ("$about", key)
                    );
                }
                else if (FindDuplicate(connection, memory, text, now) is { } duplicate)
                {
                    // If the user states a proposed fact, the proposal is accepted.
                    if (duplicate.Proposed && !proposed)
                    {
                        Execute(
                            connection,
                            $"UPDATE memories SET {AcceptAssignments}, tainted = $tainted, source = $source, confidence = "
                                + $"$confidence WHERE id = $id",
                            ("$id", duplicate.Id),
                            ("$tainted", memory.Tainted),
                            ("$source", memory.Source),
                            ("$confidence", memory.Confidence)
                        );
                    }

                    saved = Find(connection, memory.UserName, duplicate.Id, now);
                    return;
                }

                EnforceLimit(connection, memory, proposed, now);
                using var command = CreateCommand(
                    connection,
                    "INSERT INTO memories (person, tier, text, source, confidence, tainted, proposed, about, at, "
                        + "expires_at) VALUES ($person, $tier, $text, $source, $confidence, $tainted, $proposed, $about, "
                        + "$now, $expires) RETURNING id",
                    ("$person", memory.UserName),
                    ("$tier", (int)memory.Tier),
                    ("$text", text),
                    ("$source", PlainText.Shown(memory.Source, 200)),
                    ("$confidence", Math.Clamp(memory.Confidence, 0, 1)),
                    ("$tainted", memory.Tainted),
                    ("$proposed", proposed),
                    ("$about", memory.ReplacementKey ?? (object)DBNull.Value),
                    ("$now", ToUnixMilliseconds(now)),
                    ("$expires", expires is { } at ? ToUnixMilliseconds(at) : DBNull.Value)
                );
                saved = Find(connection, memory.UserName, (long)command.ExecuteScalar()!, now);
            },
            cancellationToken
        );
        return saved!;
    }

    /// <summary>Lists a user's memories: proposals first, then newest first.</summary>
    public Task<IReadOnlyList<MemoryEntry>> ListAsync(
        string userName,
        MemoryTier? tier,
        int limit,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<MemoryEntry>>(
            connection =>
            {
                using var command = CreateCommand(
                    connection,
                    $"SELECT {Columns} FROM memories WHERE {ActiveCondition} AND ($tier IS NULL OR tier = $tier) ORDER BY "
                        + $"proposed DESC, at DESC, id DESC LIMIT $most",
                    ("$person", userName),
                    ("$now", Now),
                    ("$tier", tier is { } tierFilter ? (int)tierFilter : DBNull.Value),
                    ("$most", limit)
                );
                return ReadEntries(command);
            },
            cancellationToken
        );

    /// <summary>Counts a user's memories by tier.</summary>
    public Task<IReadOnlyDictionary<MemoryTier, int>> CountAsync(
        string userName,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyDictionary<MemoryTier, int>>(
            connection =>
            {
                using var command = CreateCommand(
                    connection,
                    $"SELECT tier, count(*) FROM memories WHERE {ActiveCondition} GROUP BY tier",
                    ("$person", userName),
                    ("$now", Now)
                );
                using var reader = command.ExecuteReader();
                var counts = Enum.GetValues<MemoryTier>().ToDictionary(t => t, _ => 0);
                while (reader.Read())
                {
                    counts[(MemoryTier)reader.GetInt32(0)] = reader.GetInt32(1);
                }

                return counts;
            },
            cancellationToken
        );

    /// <summary>
    /// Replaces the text of a memory. The taint flag stays, because a user who edits the text may overlook injected
    /// content.
    /// </summary>
    /// <exception cref="MemoryRefusedException">The text contains a secret or is too long.</exception>
    public async Task<MemoryEntry?> EditAsync(
        string userName,
        long id,
        string text,
        CancellationToken cancellationToken
    )
    {
        MemoryEntry? edited = null;
        await db.WriteAsync(
            connection =>
            {
                if (Find(connection, userName, id, time.GetUtcNow()) is not { } existing)
                {
                    return;
                }

                Execute(
                    connection,
                    $"UPDATE memories SET text = $text, vector = NULL, at = $now, confidence = 1, {AcceptAssignments} WHERE id = $id",
                    ("$id", id),
                    ("$text", ValidateText(text, existing.Tier)),
                    ("$now", Now)
                );
                edited = Find(connection, userName, id, time.GetUtcNow());
            },
            cancellationToken
        );
        return edited;
    }

    /// <summary>Accepts a proposed memory. Returns false if the user has no memory with this ID.</summary>
    public Task<bool> AcceptAsync(string userName, long id, CancellationToken cancellationToken) =>
        UpdateAsync(
            $"UPDATE memories SET {AcceptAssignments} WHERE id = $id AND {ActiveCondition}",
            userName,
            id,
            cancellationToken
        );

    /// <summary>Soft-deletes a memory. It can be restored for one day.</summary>
    public Task<bool> ForgetAsync(string userName, long id, CancellationToken cancellationToken) =>
        UpdateAsync(
            $"UPDATE memories SET forgotten_at = $now WHERE id = $id AND {ActiveCondition}",
            userName,
            id,
            cancellationToken
        );

    /// <summary>Restores a soft-deleted memory.</summary>
    public Task<bool> RestoreAsync(string userName, long id, CancellationToken cancellationToken) =>
        UpdateAsync(
            "UPDATE memories SET forgotten_at = NULL WHERE id = $id AND person = $person AND forgotten_at "
                + "> $now - $undo",
            userName,
            id,
            cancellationToken
        );

    /// <summary>Permanently deletes all memories of a user and returns their count.</summary>
    public async Task<int> ClearAsync(string userName, CancellationToken cancellationToken)
    {
        var count = 0;
        await db.WriteAsync(
            connection =>
                count = Execute(connection, "DELETE FROM memories WHERE person = $person", ("$person", userName)),
            cancellationToken
        );
        return count;
    }

    /// <summary>Deletes expired memories, and soft-deleted memories that can no longer be restored.</summary>
    public Task ExpireAsync(CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                Execute(
                    connection,
                    "DELETE FROM memories WHERE expires_at <= $now OR forgotten_at <= $now - $undo",
                    ("$now", Now),
                    ("$undo", (long)RestoreWindow.TotalMilliseconds)
                ),
            cancellationToken
        );

    /// <summary>Returns a user's accepted memories that are neither expired nor deleted.</summary>
    internal Task<IReadOnlyList<EmbeddedMemory>> GetAcceptedAsync(
        string userName,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<EmbeddedMemory>>(
            connection =>
            {
                // The counter is read before the rows, so that a change in between causes a reload instead of being
                // missed.
                using var countCommand = CreateCommand(connection, "SELECT count FROM memory_changes");
                var (changes, now) = ((long)countCommand.ExecuteScalar()!, time.GetUtcNow());
                if (_cache.TryGetValue(userName, out var cached) && cached.Changes == changes)
                {
                    return cached.Rows.FindAll(r => !(r.Memory.ExpiresAt <= now));
                }

                using var command = CreateCommand(
                    connection,
                    $"SELECT {Columns}, vector FROM memories WHERE {ActiveCondition} AND proposed = 0",
                    ("$person", userName),
                    ("$now", ToUnixMilliseconds(now))
                );
                using var reader = command.ExecuteReader();
                var rows = new List<EmbeddedMemory>();
                while (reader.Read())
                {
                    rows.Add(
                        new(
                            ReadEntry(reader),
                            reader.IsDBNull(9) ? null : MemoryMarshal.Cast<byte, float>(reader.GetSpan(9)).ToArray()
                        )
                    );
                }

                if (
                    _cache.Any(h => h.Value.Changes < changes)
                    || _cache.Sum(h => h.Value.Rows.Count) + rows.Count > MaxCachedRows
                )
                {
                    _cache.Clear();
                }

                _cache[userName] = (changes, rows);
                return rows;
            },
            cancellationToken
        );

    /// <summary>Returns the IDs of the rows that match each full-text expression, across all users.</summary>
    internal Task<List<List<long>>> SearchIndexAsync(
        IEnumerable<string> expressions,
        CancellationToken cancellationToken
    ) => db.ReadAsync(connection => SearchIndex(connection, expressions), cancellationToken);

    /// <summary>Returns rows that have no embedding yet.</summary>
    internal Task<IReadOnlyList<(long Id, string Text)>> GetWithoutEmbeddingAsync(
        int limit,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<(long, string)>>(
            connection =>
            {
                using var command = CreateCommand(
                    connection,
                    "SELECT id, text FROM memories WHERE vector IS NULL LIMIT $most",
                    ("$most", limit)
                );
                using var reader = command.ExecuteReader();
                var results = new List<(long, string)>();
                while (reader.Read())
                {
                    results.Add((reader.GetInt64(0), reader.GetString(1)));
                }

                return results;
            },
            cancellationToken
        );

    /// <summary>Saves each embedding, unless the text of its row has changed in the meantime.</summary>
    internal Task SaveEmbeddingsAsync(
        IReadOnlyList<(long Id, string Text, float[] Vector)> rows,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var (id, text, vector) in rows)
                {
                    Execute(
                        connection,
                        "UPDATE memories SET vector = $vector WHERE id = $id AND text = $text",
                        ("$id", id),
                        ("$text", text),
                        ("$vector", MemoryMarshal.AsBytes(vector.AsSpan()).ToArray())
                    );
                }
            },
            cancellationToken
        );

    private long Now => ToUnixMilliseconds(time.GetUtcNow());

    private static string ValidateText(string input, MemoryTier tier)
    {
        var text = PlainText.Stripped(input).ReplaceLineEndings(" ").Trim();
        if (text.Length is 0 || text.Length > GetMaxLength(tier))
        {
            throw new MemoryRefusedException(
                $"A memory must have 1 to {GetMaxLength(tier):N0} characters; this one has {text.Length:N0}."
            );
        }

        // A fact that was partly redacted is useless, so it is rejected too.
        return
            MemorySecretFilter.ContainsSecret(text)
            || tier is MemoryTier.Semantic && text.Contains(SecretRedactor.Blank, StringComparison.Ordinal)
            ? throw new MemoryRefusedException(
                "The text seems to contain a password, key or token, so it was not saved. "
                    + "Keep the secret in a password manager and save its location instead."
            )
            : text;
    }

    private static int GetMaxLength(MemoryTier tier) =>
        tier is MemoryTier.Conversation ? MaxSummaryLength : MaxTextLength;

    private static MemoryEntry? FindDuplicate(
        SqliteConnection connection,
        NewMemory memory,
        string text,
        DateTimeOffset now
    )
    {
        using var command = CreateCommand(
            connection,
            $"SELECT {Columns} FROM memories WHERE {ActiveCondition} AND tier = $tier AND text = $text COLLATE NOCASE LIMIT 1",
            ("$person", memory.UserName),
            ("$now", ToUnixMilliseconds(now)),
            ("$tier", (int)memory.Tier),
            ("$text", text)
        );
        return memory.Tier is MemoryTier.Semantic && ReadEntries(command) is [var duplicate] ? duplicate : null;
    }

    // Facts are never evicted automatically. For entries that expire anyway, the oldest is evicted.
    private static void EnforceLimit(SqliteConnection connection, NewMemory memory, bool proposed, DateTimeOffset now)
    {
        const string condition = $"{ActiveCondition} AND tier = $tier AND proposed = $proposed";
        var limit = proposed ? MaxProposed : MaxPerTier;
        (string, object)[] values =
        [
            ("$person", memory.UserName),
            ("$now", ToUnixMilliseconds(now)),
            ("$tier", (int)memory.Tier),
            ("$proposed", proposed),
            ("$most", limit - 1),
        ];
        using var command = CreateCommand(connection, $"SELECT count(*) FROM memories WHERE {condition}", values);
        if ((long)command.ExecuteScalar()! < limit)
        {
            return;
        }

        if (memory.Tier is MemoryTier.Semantic && !proposed)
        {
            throw new MemoryRefusedException(
                $"The limit of {MaxPerTier:N0} saved facts is reached. Delete some first."
            );
        }

        Execute(
            connection,
            $"DELETE FROM memories WHERE id IN (SELECT id FROM memories WHERE {condition} ORDER BY id DESC "
                + $"LIMIT -1 OFFSET $most)",
            values
        );
    }

    private static MemoryEntry? Find(SqliteConnection connection, string userName, long id, DateTimeOffset now)
    {
        using var command = CreateCommand(
            connection,
            $"SELECT {Columns} FROM memories WHERE {ActiveCondition} AND id = $id",
            ("$person", userName),
            ("$now", ToUnixMilliseconds(now)),
            ("$id", id)
        );
        return ReadEntries(command) is [var row] ? row : null;
    }

    private async Task<bool> UpdateAsync(string sql, string userName, long id, CancellationToken cancellationToken)
    {
        var changed = false;
        await db.WriteAsync(
            connection =>
                changed =
                    Execute(
                        connection,
                        sql,
                        ("$person", userName),
                        ("$id", id),
                        ("$now", Now),
                        ("$undo", (long)RestoreWindow.TotalMilliseconds)
                    ) > 0,
            cancellationToken
        );
        return changed;
    }

    private static List<List<long>> SearchIndex(SqliteConnection connection, IEnumerable<string> expressions)
    {
        using var command = CreateCommand(
            connection,
            "SELECT rowid FROM memory_words WHERE memory_words MATCH $words",
            ("$words", "")
        );
        var found = new List<List<long>>();
        foreach (var expression in expressions)
        {
            command.Parameters[0].Value = expression;
            using var reader = command.ExecuteReader();
            found.Add([]);
            while (reader.Read())
            {
                found[^1].Add(reader.GetInt64(0));
            }
        }

        return found;
    }

    private static List<MemoryEntry> ReadEntries(SqliteCommand command)
    {
        using var reader = command.ExecuteReader();
        var results = new List<MemoryEntry>();
        while (reader.Read())
        {
            results.Add(ReadEntry(reader));
        }

        return results;
    }

    private static MemoryEntry ReadEntry(SqliteDataReader reader) =>
        new(
            reader.GetInt64(0),
            (MemoryTier)reader.GetInt32(1),
            reader.GetString(2),
            reader.GetString(3),
            reader.GetDouble(4),
            reader.GetBoolean(5),
            reader.GetBoolean(6),
            DateTimeOffset.FromUnixTimeMilliseconds(reader.GetInt64(7)),
            reader.IsDBNull(8) ? null : DateTimeOffset.FromUnixTimeMilliseconds(reader.GetInt64(8))
        );

    private static long ToUnixMilliseconds(DateTimeOffset at) => at.ToUnixTimeMilliseconds();

    private static int Execute(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        using var command = CreateCommand(connection, sql, values);
        return command.ExecuteNonQuery();
    }

    private static SqliteCommand CreateCommand(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value);
        }

        return command;
    }
}

/// <summary>A memory with its embedding, which is null until it has been computed.</summary>
internal sealed record EmbeddedMemory(MemoryEntry Memory, float[]? Embedding);
