using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Jarvis.Server.Cluster;
using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Agent.Providers;

/// <summary>What stands for the names and addresses of the house where a provider is not to know them. An alias is kept for good: a
/// conversation reads the same tomorrow, also when what it names is gone.</summary>
internal sealed partial class Pseudonyms(AppDb db, LiveClusters clusters)
{
    internal const string Tables =
        "CREATE TABLE pseudonyms (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE COLLATE NOCASE, alias TEXT NOT NULL UNIQUE);";
    private const int Most = 50_000;

    /// <summary>Proxmox itself gives them to every installation.</summary>
    private static readonly string[] Everywhere = ["local", "local-lvm", "local-zfs"];

    private volatile Disguise? _known;

    /// <summary>Knows everything that is there now, and every address in the texts.</summary>
    /// <exception cref="SqliteException">What is new cannot be written down, so it must not be sent.</exception>
    public async Task<Disguise> ForAsync(IEnumerable<string> texts, CancellationToken cancellationToken)
    {
        var known = _known ??= await db.ReadAsync(Read, cancellationToken);
        var wanted = Named().Concat(texts.SelectMany(Addresses).Select(a => ("address", a))).ToList();
        // An alias that another has is drawn anew.
        for (var first = true; wanted.Any(n => !known.Knows(n.Item2)); first = false)
        {
            await db.WriteAsync(
                connection => Add(connection, wanted, makeRoom: first && known.Count > Most),
                cancellationToken
            );
            _known = known = await db.ReadAsync(Read, cancellationToken);
        }

        return known;
    }

    private static void Add(SqliteConnection connection, IEnumerable<(string Kind, string Name)> wanted, bool makeRoom)
    {
        using var command = connection.CreateCommand();
        if (makeRoom)
        {
            // Logs are full of addresses, and names are few.
            command.CommandText =
                $"DELETE FROM pseudonyms WHERE id IN (SELECT id FROM pseudonyms WHERE alias LIKE 'address-%' ORDER BY id LIMIT {Most / 2})";
            command.ExecuteNonQuery();
        }

        command.CommandText = "INSERT INTO pseudonyms (name, alias) VALUES ($name, $alias) ON CONFLICT DO NOTHING";
        var (name, alias) = (
            command.Parameters.Add("$name", SqliteType.Text),
            command.Parameters.Add("$alias", SqliteType.Text)
        );
        foreach (var one in wanted)
        {
            (name.Value, alias.Value) = (
                one.Name,
                $"{one.Kind}-{RandomNumberGenerator.GetString(Disguise.Letters, Disguise.CodeLength)}"
            );
            command.ExecuteNonQuery();
        }
    }

    private static Disguise Read(SqliteConnection connection)
    {
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT name, alias FROM pseudonyms";
        using var reader = command.ExecuteReader();
        var aliases = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        while (reader.Read())
        {
            aliases[reader.GetString(0)] = reader.GetString(1);
        }

        return new(aliases);
    }

    private IEnumerable<(string Kind, string Name)> Named() =>
        from view in clusters.All.Select(c => c.Current.View)
        from named in view
            .Nodes.Select(n => ("node", n.Name))
            .Concat(view.Guests.Select(g => ("guest", g.Name)))
            .Concat(view.Storages.Where(s => !Everywhere.Contains(s.Name)).Select(s => ("storage", s.Name)))
            .Append(("cluster", view.Header.Name))
        where named.Item2.Length > 1 && char.IsLetterOrDigit(named.Item2[0]) && !named.Item2.All(char.IsAsciiDigit)
        select named;

    private static IEnumerable<string> Addresses(string text) =>
        from Match match in Address().Matches(text)
        where
            match.Value.Length == 17 && match.Value[2] is ':' or '-'
            || IPAddress.TryParse(match.Value, out var address)
                && !IPAddress.IsLoopback(address)
                && (address.AddressFamily is AddressFamily.InterNetworkV6 || match.Value.Count(c => c == '.') == 3)
        select match.Value;

    /// <summary>IPv4, MAC, and what may be IPv6; also right behind an escape of JSON.</summary>
    [GeneratedRegex(
        @"(?<=^|[^0-9a-z]|\\[bfnrt]|\\u[0-9a-f]{4})(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f]{2}(?:[:-][0-9a-f]{2}){5}|[0-9a-f]{1,4}(?::{1,2}[0-9a-f]{1,4}){1,7}(?:::)?)(?![0-9a-z])",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Address();
}
