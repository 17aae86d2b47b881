using System.Globalization;
using System.IO.Enumeration;
using System.Text;

namespace Jarvis.Simulator.Engine;

/// <summary>Simulates the scripts with which Jarvis reads a guest's files and other facts, and probes ports.</summary>
internal sealed class GuestReadScripts(VirtualCluster cluster, VirtualGuest guest)
{
    private readonly GuestFiles files = new(guest);

    /// <summary>Returns the script's output, or null for any other script.</summary>
    public string? Run(string[] arguments, string input) =>
        arguments switch
        {
            ["read", var offset, var length] when ShellScripts.IsScript(input, "jarvis-guest-files") => string.Concat(
                Encoding
                    .UTF8.GetString(ShellScripts.ParseData(input))
                    .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                    .Select(path =>
                        Describe(path, files.Find(path)?.Bytes.Skip(ParseCount(offset)).Take(ParseCount(length)))
                    )
            ) + "|end",
            ["list", var path, var depth, var pattern, _] when ShellScripts.IsScript(input, "jarvis-guest-files") =>
                Describe(path, Encoding.UTF8.GetBytes(List(path, ParseCount(depth), pattern))) + "|end",
            [var scheme, var host, var port] when ShellScripts.IsScript(input, "jarvis-guest-probe") => Probe(
                scheme,
                host,
                port
            ),
            _ when ShellScripts.IsScript(input, "jarvis-guest-facts") => ReadFacts(arguments),
            _ => null,
        };

    private static int ParseCount(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var count) ? count : int.MaxValue;

    private string Describe(string path, IEnumerable<byte>? content)
    {
        var status = files.Find(path) switch
        {
            { } file => FormattableString.Invariant(
                $"1:1/1/{file.Bytes.Length}/{file.Mode}/{file.ChangedAt.ToUnixTimeSeconds()}/{file.Owner}/regular file/"
            ),
            _ when files.GetFolders().Contains(path) => FormattableString.Invariant(
                $"1:2/2/4096/755/{guest.Created.ToUnixTimeSeconds()}/root:root/directory/"
            ),
            _ => null,
        };
        var header = Convert.ToBase64String(Encoding.UTF8.GetBytes($"{status}{path}\n"));
        return $"|{(status is null ? "missing" : "found")},0,{header},{Convert.ToBase64String([.. content ?? []])}";
    }

    private string List(string folder, int depth, string pattern)
    {
        var entries = files
            .GetAll()
            .Select(file => (Path: file.Key, Kind: '-', Size: file.Value.Bytes.Length, file.Value.ChangedAt))
            .Concat(files.GetFolders().Select(path => (Path: path, Kind: 'd', Size: 4096, ChangedAt: guest.Created)));
        return string.Concat(
            from entry in entries
            where entry.Path.StartsWith($"{folder}/", StringComparison.Ordinal)
            let name = entry.Path[folder.Length..]
            where name.Count(character => character == '/') <= depth
            where FileSystemName.MatchesSimpleExpression(pattern, Path.GetFileName(name), ignoreCase: false)
            select FormattableString.Invariant(
                $"{entry.Kind}/{entry.Size}/{entry.ChangedAt.ToUnixTimeSeconds()}/.{name}//\n"
            )
        );
    }

    private string ReadFacts(string[] arguments)
    {
        var subnet = guest.Ip?[..guest.Ip.LastIndexOf('.')];
        return arguments switch
        {
            ["mounts"] => string.Concat(
                cluster
                    .Agent.GetGuestFileSystems(guest)
                    .Select(mount =>
                        $"30 1 8:1 / {mount.MountPoint} rw,relatime shared:1 - {mount.Type} {mount.Device} rw\n"
                    )
            ),
            ["network"] when subnet is not null =>
                $"dns {subnet}.1\nroute default via {subnet}.1 dev eth0\nroute {subnet}.0/24 dev eth0 scope link src {guest.Ip}\n",
            ["lookup", "localhost"] => "127.0.0.1\n",
            ["lookup", var name] =>
                $"{cluster.Guests.Values.FirstOrDefault(other => other.Name == name.Split('.')[0])?.Ip}\n",
            ["container", ..] => $$$"""
                {"mounts":[{"Type":"bind","Source":"/srv/{{{guest.Name}}}","Destination":"/data","RW":true}],
                "networks":{"bridge":{"IPAddress":"172.17.0.2"}},"variables":["DB_PASSWORD","PATH",null]}
                """,
            _ => "",
        };
    }

    private string Probe(string scheme, string host, string port)
    {
        var target = host is "127.0.0.1" or "localhost"
            ? guest
            : cluster.Guests.Values.FirstOrDefault(other => other.Running && other.Ip == host);
        if (target is null)
        {
            return "result timeout\ntime 100.00 105.00\n";
        }

        var isOpen = new GuestApps(cluster, target).All.Any(app =>
            app.IsUp
            && app.Spec.Ports.Any(published =>
                published.Split(':').First(part => !part.Contains('.', StringComparison.Ordinal)) == port
            )
        );
        return $"result {(isOpen ? "open" : "closed")}\ntime 100.00 100.01\n{(isOpen && scheme is not "tcp" ? "HTTP/1.1 200 OK\n" : "")}";
    }
}
