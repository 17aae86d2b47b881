using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Jarvis.Safety;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Memory;

/// <summary>What is remembered, each person's for that person alone.</summary>
public sealed class Memories(AppDb db, IOptions<MemoryOptions> options, TimeProvider time)
{
    internal const string Tables = """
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

    /// <summary>Counts the changes, whoever makes them: an account that is deleted takes its rows with it, and this class is not asked.</summary>
    internal const string Changes = """
        CREATE TABLE memory_changes (count INTEGER NOT NULL);
        INSERT INTO memory_changes VALUES (0);
        CREATE TRIGGER memories_count_added AFTER INSERT ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;
        CREATE TRIGGER memories_count_changed AFTER UPDATE ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;
        CREATE TRIGGER memories_count_gone AFTER DELETE ON memories BEGIN UPDATE memory_changes SET count = count + 1; END;
        """;

    /// <summary>Each word of a question is looked up in each part of the index, and it is written seldom: its parts are joined as soon as there are two.</summary>
    internal const string Joined = "INSERT INTO memory_words (memory_words, rank) VALUES ('crisismerge', 2)";

    public const int LongestText = 500;
    public const int LongestSummary = 2_000;
    public const int MostPerTier = 1_000;
    private const int MostProposed = 50;
    private const int MostHeld = 3 * MostPerTier;
    private const string Accepted = "proposed = 0, expires_at = CASE tier WHEN 2 THEN NULL ELSE expires_at END";
    private const string Columns = "id, tier, text, source, confidence, tainted, proposed, at, expires_at";
    private const string Living =
        "person = $person AND forgotten_at IS NULL AND (expires_at IS NULL OR expires_at > $now)";

    /// <summary>What was forgotten by hand can be had back for so long.</summary>
    public static readonly TimeSpan Undo = TimeSpan.FromDays(1);

    /// <summary>What was last read of a person, and after how many changes: to read it takes longer than to search it.</summary>
    private readonly ConcurrentDictionary<string, (long Changes, List<Measured> Rows)> _held = new(
        StringComparer.Ordinal
    );

    /// <summary>The text without what must not be remembered, and no longer than it may be: for what code writes, which cannot be asked again.</summary>
    public static string Fit(string text, MemoryTier tier)
    {
        var (clean, most) = (Sensitive.Blanked(PlainText.Stripped(text).ReplaceLineEndings(" ").Trim()), MostOf(tier));
        return clean.Length <= most ? clean : $"{clean[..(most - 1)]}…";
    }

    /// <summary>Remembers it; what is known already word for word is not doubled.</summary>
    /// <exception cref="MemoryRefusedException">It holds a secret, is too long, or there is no room.</exception>
    public async Task<Remembered> AddAsync(Note note, CancellationToken cancellationToken)
    {
        var text = Checked(note.Text, note.Tier);
        var now = time.GetUtcNow();
        var proposed = note.Proposed && !options.Value.AcceptProposals;
        DateTimeOffset? expires =
            note.Tier is MemoryTier.Conversation ? now.AddDays(options.Value.ConversationDays)
            : note.Tier is MemoryTier.Episodic || proposed ? now.AddDays(options.Value.EpisodicDays)
            : null;
        Remembered? kept = null;
        await db.WriteAsync(
            connection =>
            {
                if (note.About is { } about)
                {
                    Run(
                        connection,
                        "DELETE FROM memories WHERE person = $person AND tier = $tier AND about = $about",
                        ("$person", note.Person),
                        ("$tier", (int)note.Tier),
                        ("$about", about)
                    );
                }
                else if (Same(connection, note, text, now) is { } same)
                {
                    // Said again by its person, it is no proposal any more.
                    if (same.Proposed && !proposed)
                    {
                        Run(
                            connection,
                            $"UPDATE memories SET {Accepted}, tainted = $tainted, source = $source, confidence = $confidence WHERE id = $id",
                            ("$id", same.Id),
                            ("$tainted", note.Tainted),
                            ("$source", note.Source),
                            ("$confidence", note.Confidence)
                        );
                    }

                    kept = Find(connection, note.Person, same.Id, now);
                    return;
                }

                MakeRoom(connection, note, proposed, now);
                using var command = Command(
                    connection,
                    "INSERT INTO memories (person, tier, text, source, confidence, tainted, proposed, about, at, expires_at) VALUES ($person, $tier, $text, $source, $confidence, $tainted, $proposed, $about, $now, $expires) RETURNING id",
                    ("$person", note.Person),
                    ("$tier", (int)note.Tier),
                    ("$text", text),
                    ("$source", PlainText.Shown(note.Source, 200)),
                    ("$confidence", Math.Clamp(note.Confidence, 0, 1)),
                    ("$tainted", note.Tainted),
                    ("$proposed", proposed),
                    ("$about", note.About ?? (object)DBNull.Value),
                    ("$now", Milliseconds(now)),
                    ("$expires", expires is { } at ? Milliseconds(at) : DBNull.Value)
                );
                kept = Find(connection, note.Person, (long)command.ExecuteScalar()!, now);
            },
            cancellationToken
        );
        return kept!;
    }

    /// <summary>The newest first, proposals before all others.</summary>
    public Task<IReadOnlyList<Remembered>> ListAsync(
        string person,
        MemoryTier? tier,
        int most,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<Remembered>>(
            connection =>
            {
                using var command = Command(
                    connection,
                    $"SELECT {Columns} FROM memories WHERE {Living} AND ($tier IS NULL OR tier = $tier) ORDER BY proposed DESC, at DESC, id DESC LIMIT $most",
                    ("$person", person),
                    ("$now", Now),
                    ("$tier", tier is { } one ? (int)one : DBNull.Value),
                    ("$most", most)
                );
                return Read(command);
            },
            cancellationToken
        );

    /// <summary>How many there are of each tier.</summary>
    public Task<IReadOnlyDictionary<MemoryTier, int>> CountAsync(string person, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyDictionary<MemoryTier, int>>(
            connection =>
            {
                using var command = Command(
                    connection,
                    $"SELECT tier, count(*) FROM memories WHERE {Living} GROUP BY tier",
                    ("$person", person),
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

    /// <summary>Puts other words in its place. Who reads a text over may overlook what is in it, so taint stays.</summary>
    /// <exception cref="MemoryRefusedException">They hold a secret, or are too long.</exception>
    public async Task<Remembered?> EditAsync(string person, long id, string text, CancellationToken cancellationToken)
    {
        Remembered? edited = null;
        await db.WriteAsync(
            connection =>
            {
                if (Find(connection, person, id, time.GetUtcNow()) is not { } old)
                {
                    return;
                }

                Run(
                    connection,
                    $"UPDATE memories SET text = $text, vector = NULL, at = $now, confidence = 1, {Accepted} WHERE id = $id",
                    ("$id", id),
                    ("$text", Checked(text, old.Tier)),
                    ("$now", Now)
                );
                edited = Find(connection, person, id, time.GetUtcNow());
            },
            cancellationToken
        );
        return edited;
    }

    /// <summary>Makes a memory of a proposal; false when the person has none of this id.</summary>
    public Task<bool> AcceptAsync(string person, long id, CancellationToken cancellationToken) =>
        ChangeAsync($"UPDATE memories SET {Accepted} WHERE id = $id AND {Living}", person, id, cancellationToken);

    /// <summary>Forgets it, for a day so that it can be had back.</summary>
    public Task<bool> ForgetAsync(string person, long id, CancellationToken cancellationToken) =>
        ChangeAsync(
            $"UPDATE memories SET forgotten_at = $now WHERE id = $id AND {Living}",
            person,
            id,
            cancellationToken
        );

    /// <summary>Takes back that it was forgotten.</summary>
    public Task<bool> RestoreAsync(string person, long id, CancellationToken cancellationToken) =>
        ChangeAsync(
            "UPDATE memories SET forgotten_at = NULL WHERE id = $id AND person = $person AND forgotten_at > $now - $undo",
            person,
            id,
            cancellationToken
        );

    /// <summary>Deletes all of a person's for good; how many there were.</summary>
    public async Task<int> ClearAsync(string person, CancellationToken cancellationToken)
    {
        var count = 0;
        await db.WriteAsync(
            connection => count = Run(connection, "DELETE FROM memories WHERE person = $person", ("$person", person)),
            cancellationToken
        );
        return count;
    }

    /// <summary>Deletes what has had its time.</summary>
    public Task ExpireAsync(CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                Run(
                    connection,
                    "DELETE FROM memories WHERE expires_at <= $now OR forgotten_at <= $now - $undo",
                    ("$now", Now),
                    ("$undo", (long)Undo.TotalMilliseconds)
                ),
            cancellationToken
        );

    /// <summary>Every living row of a person's that was accepted.</summary>
    internal Task<IReadOnlyList<Measured>> AcceptedAsync(string person, CancellationToken cancellationToken) =>
        db.ReadAsync<IReadOnlyList<Measured>>(
            connection =>
            {
                // Before the rows: a change between the two has them read once more, and is not missed.
                using var counted = Command(connection, "SELECT count FROM memory_changes");
                var (changes, now) = ((long)counted.ExecuteScalar()!, time.GetUtcNow());
                if (_held.TryGetValue(person, out var held) && held.Changes == changes)
                {
                    return held.Rows.FindAll(r => !(r.Memory.ExpiresAt <= now));
                }

                using var command = Command(
                    connection,
                    $"SELECT {Columns}, vector FROM memories WHERE {Living} AND proposed = 0",
                    ("$person", person),
                    ("$now", Milliseconds(now))
                );
                using var reader = command.ExecuteReader();
                var rows = new List<Measured>();
                while (reader.Read())
                {
                    rows.Add(
                        new(
                            Row(reader),
                            reader.IsDBNull(9) ? null : MemoryMarshal.Cast<byte, float>(reader.Bytes(9)).ToArray()
                        )
                    );
                }

                if (
                    _held.Any(h => h.Value.Changes < changes)
                    || _held.Sum(h => h.Value.Rows.Count) + rows.Count > MostHeld
                )
                {
                    _held.Clear();
                }

                _held[person] = (changes, rows);
                return rows;
            },
            cancellationToken
        );

    /// <summary>For each expression the ids of the rows in which it is found, whosever they are.</summary>
    internal Task<List<List<long>>> MatchesAsync(
        IEnumerable<string> expressions,
        CancellationToken cancellationToken
    ) => db.ReadAsync(connection => Matches(connection, expressions), cancellationToken);

    /// <summary>Rows whose meaning has not been measured yet.</summary>
    internal Task<IReadOnlyList<(long Id, string Text)>> UnmeasuredAsync(
        int most,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<(long, string)>>(
            connection =>
            {
                using var command = Command(
                    connection,
                    "SELECT id, text FROM memories WHERE vector IS NULL LIMIT $most",
                    ("$most", most)
                );
                using var reader = command.ExecuteReader();
                var all = new List<(long, string)>();
                while (reader.Read())
                {
                    all.Add((reader.GetInt64(0), reader.GetString(1)));
                }

                return all;
            },
            cancellationToken
        );

    /// <summary>Keeps the meaning of a text with its row, unless the text has changed meanwhile.</summary>
    internal Task MeasureAsync(
        IReadOnlyList<(long Id, string Text, float[] Vector)> rows,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var (id, text, vector) in rows)
                {
                    Run(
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

    private long Now => Milliseconds(time.GetUtcNow());

    private static string Checked(string given, MemoryTier tier)
    {
        var text = PlainText.Stripped(given).ReplaceLineEndings(" ").Trim();
        if (text.Length is 0 || text.Length > MostOf(tier))
        {
            throw new MemoryRefusedException(
                $"What is remembered has 1 to {MostOf(tier):N0} characters; this has {text.Length:N0}."
            );
        }

        // A fact with a hole in it is none.
        return
            Sensitive.Holds(text)
            || tier is MemoryTier.Semantic && text.Contains(SecretRedactor.Blank, StringComparison.Ordinal)
            ? throw new MemoryRefusedException(
                "It looks as if a password, key or token stands in it, and those are not remembered. Keep it in a password store, and say where it is instead."
            )
            : text;
    }

    private static int MostOf(MemoryTier tier) => tier is MemoryTier.Conversation ? LongestSummary : LongestText;

    private static Remembered? Same(SqliteConnection connection, Note note, string text, DateTimeOffset now)
    {
        using var command = Command(
            connection,
            $"SELECT {Columns} FROM memories WHERE {Living} AND tier = $tier AND text = $text COLLATE NOCASE LIMIT 1",
            ("$person", note.Person),
            ("$now", Milliseconds(now)),
            ("$tier", (int)note.Tier),
            ("$text", text)
        );
        return note.Tier is MemoryTier.Semantic && Read(command) is [var same] ? same : null;
    }

    // Facts are never dropped by themselves; of what passes anyway the oldest goes.
    private static void MakeRoom(SqliteConnection connection, Note note, bool proposed, DateTimeOffset now)
    {
        const string alike = $"{Living} AND tier = $tier AND proposed = $proposed";
        var most = proposed ? MostProposed : MostPerTier;
        (string, object)[] values =
        [
            ("$person", note.Person),
            ("$now", Milliseconds(now)),
            ("$tier", (int)note.Tier),
            ("$proposed", proposed),
            ("$most", most - 1),
        ];
        using var command = Command(connection, $"SELECT count(*) FROM memories WHERE {alike}", values);
        if ((long)command.ExecuteScalar()! < most)
        {
            return;
        }

        if (note.Tier is MemoryTier.Semantic && !proposed)
        {
            throw new MemoryRefusedException(
                $"{MostPerTier:N0} facts are remembered, which is the most; forget some first."
            );
        }

        Run(
            connection,
            $"DELETE FROM memories WHERE id IN (SELECT id FROM memories WHERE {alike} ORDER BY id DESC LIMIT -1 OFFSET $most)",
            values
        );
    }

    private static Remembered? Find(SqliteConnection connection, string person, long id, DateTimeOffset now)
    {
        using var command = Command(
            connection,
            $"SELECT {Columns} FROM memories WHERE {Living} AND id = $id",
            ("$person", person),
            ("$now", Milliseconds(now)),
            ("$id", id)
        );
        return Read(command) is [var row] ? row : null;
    }

    private async Task<bool> ChangeAsync(string sql, string person, long id, CancellationToken cancellationToken)
    {
        var changed = false;
        await db.WriteAsync(
            connection =>
                changed =
                    Run(
                        connection,
                        sql,
                        ("$person", person),
                        ("$id", id),
                        ("$now", Now),
                        ("$undo", (long)Undo.TotalMilliseconds)
                    ) > 0,
            cancellationToken
        );
        return changed;
    }

    private static List<List<long>> Matches(SqliteConnection connection, IEnumerable<string> expressions)
    {
        using var command = Command(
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

    private static List<Remembered> Read(SqliteCommand command)
    {
        using var reader = command.ExecuteReader();
        var all = new List<Remembered>();
        while (reader.Read())
        {
            all.Add(Row(reader));
        }

        return all;
    }

    private static Remembered Row(SqliteDataReader reader) =>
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

    private static long Milliseconds(DateTimeOffset at) => at.ToUnixTimeMilliseconds();

    private static int Run(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        using var command = Command(connection, sql, values);
        return command.ExecuteNonQuery();
    }

    private static SqliteCommand Command(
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

/// <summary>A memory and its meaning; null where that is not measured yet.</summary>
internal sealed record Measured(Remembered Memory, float[]? Meaning);
