using System.Globalization;
using System.Text;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>Runs one script in several containers of a node, with one privileged command.</summary>
internal sealed class ContainerBatchRunner(SshHostResolver hosts, SshCommandRunner commands)
{
    [Limit("Containers in one call of the SSH helper")]
    public const int MaxContainers = 64;
    private const int MaxOutputBytes = 8 << 20;

    [Limit("Time for one call of the SSH helper")]
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    /// <summary>sudo would log a refusal, and mail it to root.</summary>
    private const string RunIfInstalled = """test -x "$1" && exec sudo -n -- "$@" """;

    /// <summary>
    /// Returns the output of each container that was reached. The caller reads the others one by one: all of them on a node
    /// without the helper, and those that a timeout has cut off.
    /// </summary>
    public async Task<Dictionary<int, string>> RunAsync(
        LiveCluster cluster,
        string node,
        IReadOnlyCollection<int> vmids,
        string script,
        CancellationToken cancellationToken
    )
    {
        // Root needs no sudo, so its commands leave no lines in the journal.
        if (
            vmids.Count < 2
            || hosts.IsSimulated(cluster.Key)
            || hosts.Find(cluster.Key, node) is not { IsRoot: false } host
        )
        {
            return [];
        }

        var arguments = vmids.Take(MaxContainers).Select(vmid => vmid.ToString(CultureInfo.InvariantCulture));
        var command = new RemoteCommand(["sh", "-c", RunIfInstalled, "sh", ExecEachProgram.Path, .. arguments])
        {
            Input = script,
            Timeout = Timeout,
            MaxOutputBytes = MaxOutputBytes,
        };
        try
        {
            var result = await commands.RunAsync(host, command, cancellationToken);
            return result.BytesLeftOut == 0 ? Parse(result.Output) : [];
        }
        catch (SshFailedException)
        {
            return [];
        }
    }

    /// <summary>Leaves out a last line that is incomplete.</summary>
    internal static Dictionary<int, string> Parse(string output)
    {
        Dictionary<int, string> outputs = [];
        var buffer = new byte[ExecEachProgram.MaxOutputBytes];
        foreach (var line in output.Split('\n').SkipLast(1))
        {
            if (
                line.Split(' ') is [var id, var encoded]
                && int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
                && Convert.TryFromBase64String(encoded, buffer, out var length)
            )
            {
                outputs[vmid] = Encoding.UTF8.GetString(buffer, 0, length);
            }
        }

        return outputs;
    }
}
