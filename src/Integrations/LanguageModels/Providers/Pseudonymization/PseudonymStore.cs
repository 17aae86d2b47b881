using System.Data.Common;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Dapper;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.LanguageModels;

internal sealed record PseudonymRow(string Name, string Alias);

/// <summary>
/// Stores the aliases for names and addresses that a provider must not see. Aliases are persistent, so a conversation
/// stays consistent even after a resource is deleted.
/// </summary>
internal sealed partial class PseudonymStore(
    AppDb db,
    LiveClusters clusters,
    IGuestContentSource contents,
    IEnumerable<CommonWords> commonWords
)
{
    private const int MaxEntries = 50_000;

    /// <summary>Default names of every Proxmox installation, which need no alias.</summary>
    private static readonly string[] DefaultStorageNames = ["local", "local-lvm", "local-zfs"];

    /// <summary>A guest chooses the names of its apps. An alias for one of these would garble tags or tool names.</summary>
    private static readonly string[] ReservedWords = ["outside", "source", "app", "apps"];

    private volatile Pseudonymizer? _cache;

    /// <summary>
    /// Returns a pseudonymizer that covers all current resource names and every address in the texts.
    /// </summary>
    /// <exception cref="DbException">New aliases cannot be saved, so the texts must not be sent.</exception>
    public async Task<Pseudonymizer> GetPseudonymizerAsync(
        IEnumerable<string> texts,
        CancellationToken cancellationToken
    )
    {
        var known = _cache ??= await db.ReadAsync(Read, cancellationToken);
        var contentNames = GetContentNames(await contents.ListAsync(clusters.All, cancellationToken));
        var entries = GetResourceNames()
            .Concat(contentNames)
            .Concat(texts.SelectMany(FindAddresses).Select(a => ("address", a)))
            .ToList();
        // Retry if a random alias collides with an existing one.
        for (var first = true; entries.Any(n => !known.Contains(n.Item2)); first = false)
        {
            await db.WriteAsync(
                connection => Add(connection, entries, evictAddresses: first && known.Count > MaxEntries),
                cancellationToken
            );
            _cache = known = await db.ReadAsync(Read, cancellationToken);
        }

        return known;
    }

    private static void Add(
        SqliteConnection connection,
        IEnumerable<(string Kind, string Name)> entries,
        bool evictAddresses
    )
    {
        if (evictAddresses)
        {
            // Evict only addresses and apps: many of them come and go, while other names are few.
            connection.Execute(
                """
                DELETE FROM pseudonyms WHERE id IN
                    (SELECT id FROM pseudonyms WHERE alias LIKE 'address-%' OR alias LIKE 'app-%' ORDER BY id LIMIT @count)
                """,
                new { count = MaxEntries / 2 }
            );
        }

        var stored = ListRows(connection);
        var names = stored.Select(e => e.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var aliases = stored.Select(e => e.Alias).ToHashSet(StringComparer.Ordinal);
        foreach (var (kind, name) in entries.Where(entry => names.Add(entry.Name)))
        {
            var alias =
                $"{kind}-{RandomNumberGenerator.GetString(Pseudonymizer.CodeAlphabet, Pseudonymizer.CodeLength)}";
            if (aliases.Add(alias))
            {
                connection.Execute("INSERT INTO pseudonyms (name, alias) VALUES (@name, @alias)", new { name, alias });
            }
        }
    }

    private static List<PseudonymRow> ListRows(SqliteConnection connection) =>
        connection.Query<PseudonymRow>("SELECT name, alias FROM pseudonyms ORDER BY id").ToList();

    private static Pseudonymizer Read(SqliteConnection connection)
    {
        var aliases = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var row in ListRows(connection))
        {
            aliases[row.Name] = row.Alias;
        }

        return new(aliases);
    }

    private IEnumerable<(string Kind, string Name)> GetResourceNames() =>
        from view in clusters.All.Select(c => c.Current.View)
        from named in view
            .Nodes.Select(n => ("node", n.Name))
            .Concat(view.Guests.Select(g => ("guest", g.Name)))
            .Concat(view.Storages.Where(s => !DefaultStorageNames.Contains(s.Name)).Select(s => ("storage", s.Name)))
            .Append(("cluster", view.Header.Name))
        where CanHaveAlias(named.Item2)
        select named;

    /// <summary>Ordinary words keep their meaning in the user's message, also if a container has one as its name.</summary>
    private IEnumerable<(string Kind, string Name)> GetContentNames(IReadOnlyList<GuestContent> contents) =>
        from content in contents
        from name in content.Names.Append(content.Title ?? "")
        let word = name.ToLowerInvariant()
        where
            CanHaveAlias(name)
            && !ReservedWords.Contains(word)
            && !commonWords.Any(list => list.Words.Value.Contains(word))
        select (content.Kind, name);

    private static bool CanHaveAlias(string name) =>
        name.Length > 1 && char.IsLetterOrDigit(name[0]) && !name.All(char.IsAsciiDigit);

    private static IEnumerable<string> FindAddresses(string text) =>
        from Match match in AddressPattern().Matches(text)
        where
            match.Value.Length == 17 && match.Value[2] is ':' or '-'
            || IPAddress.TryParse(match.Value, out var address)
                && !IPAddress.IsLoopback(address)
                && (address.AddressFamily is AddressFamily.InterNetworkV6 || match.Value.Count(c => c == '.') == 3)
        select match.Value;

    /// <summary>Matches IPv4, MAC and possible IPv6 addresses, also directly after a JSON escape sequence.</summary>
    [GeneratedRegex(
        @"(?<=^|[^0-9a-z]|\\[bfnrt]|\\u[0-9a-f]{4})(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f]{2}"
            + @"(?:[:-][0-9a-f]{2}){5}|[0-9a-f]{1,4}(?::{1,2}[0-9a-f]{1,4}){1,7}(?:::)?)(?![0-9a-z])",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex AddressPattern();
}
