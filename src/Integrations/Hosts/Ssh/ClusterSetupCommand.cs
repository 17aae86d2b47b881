using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Builds the commands that create or remove the account of a generated key on every node of a cluster. They read the
/// list of nodes on the node, so that no text from the Proxmox API reaches a root shell.
/// </summary>
internal static partial class ClusterSetupCommand
{
    /// <summary>Not <c>jarvis</c>, which is the server's own account if the package is installed on a node.</summary>
    public const string User = "jarvis-ssh";

    /// <summary>Starts the lines of the command's output that the user pastes back.</summary>
    private const string HostKeyMarker = "Host key of";

    public static string Build(string publicKey) =>
        RunOnAllNodes([
            .. NodeSetupCommand.GetAccountSteps(User, publicKey),
            // Jarvis prefers the Ed25519 key, so the others would only be more to compare.
            "keys=$(ls /etc/ssh/ssh_host_ed25519_key.pub 2>/dev/null || ls /etc/ssh/ssh_host_*_key.pub)",
            $"""for k in $keys; do echo "{HostKeyMarker} $1: $(ssh-keygen -lf $k | cut -d' ' -f2) ($(cut -d' ' -f1 $k))"; done""",
        ]);

    public static string BuildRemoval() =>
        RunOnAllNodes([
            $"rm -f /etc/sudoers.d/{User} /etc/sudoers.d/{User}-jarvis-* {ExecEachProgram.Path}",
            $"{{ ! id -u {User} >/dev/null 2>&1 || userdel --force --remove {User}; }}",
            $"echo \"Removed the account {User} from $1.\"",
        ]);

    /// <summary>Returns the first host key of each node in the setup command's output.</summary>
    public static IReadOnlyList<(string Node, HostKey Key)> ParseHostKeys(string output) =>
        [
            .. HostKeyLine()
                .Matches(output)
                .Select(m =>
                    (Node: m.Groups["node"].Value, new HostKey(m.Groups["kind"].Value, m.Groups["hash"].Value))
                )
                .DistinctBy(entry => entry.Node),
        ];

    // The nodes of a cluster trust each other's root key. Since Proxmox VE 8.2, each has its own known_hosts file.
    // A node without a cluster has no node list.
    private static string RunOnAllNodes(IEnumerable<string> steps) =>
        $$"""
            bash <<'JARVIS'
            on_node() {
              {{string.Join(" &&\n  ", steps)}}
            }
            on_all_nodes() {
              [ "$(id -u)" = 0 ] && [ -r /etc/pve/.members ] || { echo 'Run this as root on a Proxmox VE node.' >&2; return 1; }
              members=$(perl -MJSON::PP -0777 -ne '$m = decode_json($_); print "$m->{nodename} local\n";
                print "$_ $m->{nodelist}{$_}{ip}\n" for grep { $_ ne $m->{nodename} } sort keys %{ $m->{nodelist} }' /etc/pve/.members) || return
              failed=
              while read -r node ip; do
                known=/etc/pve/nodes/$node/ssh_known_hosts
                options=(-o BatchMode=yes -o ConnectTimeout=10 -o "HostKeyAlias=$node")
                [ ! -f "$known" ] || options+=(-o "UserKnownHostsFile=$known" -o GlobalKnownHostsFile=none)
                case $ip in
                  local) on_node "$node" </dev/null ;;
                  '') false ;;
                  *) echo "$(declare -f on_node); on_node $node </dev/null" | ssh "${options[@]}" "root@$ip" bash ;;
                esac || failed+=" $node"
              done <<<"$members"
              [ -z "$failed" ] || { echo "Failed on:$failed. Run this command again there, or when the node is online." >&2; return 1; }
            }
            on_all_nodes
            JARVIS
            """;

    [GeneratedRegex(
        $"^{HostKeyMarker} "
            + @"(?<node>[A-Za-z0-9-]{1,63}): (?<hash>SHA256:[A-Za-z0-9+/]{43}) \((?<kind>[a-z0-9-]{1,40})\)\r?$",
        RegexOptions.Multiline
    )]
    private static partial Regex HostKeyLine();
}
