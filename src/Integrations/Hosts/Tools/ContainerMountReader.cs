using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Measures the mounts of containers with one fixed, read-only script.</summary>
internal sealed partial class ContainerMountReader(
    ContainerBatchRunner batches,
    GuestCommandRunner commands,
    TargetResolver resolver,
    SimulatedHosts simulatedHosts,
    DemoSimulator demo
) : IContainerMountReader
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    public static string Script { get; } = EmbeddedText.Read(typeof(ContainerMountReader), "read-mounts.sh");

    public async Task<IReadOnlyList<ContainerMounts>> ReadAsync(
        LiveCluster cluster,
        IReadOnlyList<GuestView> containers,
        CancellationToken cancellationToken
    )
    {
        List<ContainerMounts> results = [];
        foreach (var onNode in containers.GroupBy(container => container.Node))
        {
            List<int> vmids = [.. onNode.Select(container => container.Vmid)];
            var outputs = await batches.RunAsync(cluster, onNode.Key, vmids, Script, cancellationToken);
            foreach (var container in onNode)
            {
                results.Add(
                    outputs.TryGetValue(container.Vmid, out var output)
                        ? Parse(container, output)
                        : await ReadOneAsync(cluster, container, cancellationToken)
                );
            }
        }

        return results;
    }

    internal static ContainerMounts Parse(GuestView container, string output)
    {
        if (!output.TrimEnd().EndsWith("end", StringComparison.Ordinal))
        {
            return new(container, [], "The container did not report its mount points.");
        }

        var mounts =
            from match in MountLine().Matches(output)
            let used = long.Parse(match.Groups["used"].Value, CultureInfo.InvariantCulture) * 1024
            let available = long.Parse(match.Groups["available"].Value, CultureInfo.InvariantCulture) * 1024
            where used + available > 0
            select new MountUsage(match.Groups["path"].Value, used, used + available);
        return new(container, [.. mounts], null);
    }

    private async Task<ContainerMounts> ReadOneAsync(
        LiveCluster cluster,
        GuestView container,
        CancellationToken cancellationToken
    )
    {
        string[] command = ["sh", "-s"];
        if (simulatedHosts.IsSimulated(cluster.Key))
        {
            return Parse(container, demo.RunInGuest(container.Vmid, command, Script)?.Out ?? "");
        }

        try
        {
            var handle = resolver.CreateHandle(cluster, container);
            var result = await commands.RunAsync(
                handle,
                new GuestCommand(command, Timeout) { Input = Script },
                cancellationToken
            );
            return Parse(container, result.Output);
        }
        catch (WrongStateException)
        {
            return new(container, [], SshHostResolver.DescribeNotSetUp(container.Node));
        }
        catch (Exception e) when (e is ShellFailedException or OutcomeUnknownException or InvalidOperationException)
        {
            return new(container, [], $"The mount points cannot be read over SSH on {container.Node}.");
        }
    }

    [GeneratedRegex(@"^mount (?<used>[0-9]{1,15}) (?<available>[0-9]{1,15}) (?<path>/.*)$", RegexOptions.Multiline)]
    private static partial Regex MountLine();
}
