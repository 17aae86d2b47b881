using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Hosts;

/// <summary>A period of a node's journal.</summary>
internal sealed record JournalPeriod(string Node, DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>A nearby time in the node's time zone. Without it, only the differences between times are right.</summary>
    public DateTimeOffset? Reference { get; init; }

    /// <summary>Beyond this number of lines, the most frequent messages are thinned out.</summary>
    public int MaxLines { get; init; } = int.MaxValue;

    /// <summary>The guest whose lines are not thinned out together with those of other guests.</summary>
    public int? Vmid { get; init; }
}

/// <summary>Entries of a journal, oldest first. <c>LacksStart</c> is set if the oldest were cut off.</summary>
internal sealed record JournalPart(IReadOnlyList<JournalEntry> Entries, bool LacksStart);

/// <summary>Reads a node's journal for crash detection, the patrol and the diagnosis.</summary>
internal sealed class JournalReader(
    ClusterReaders readers,
    SshHostResolver? hosts = null,
    SshCommandRunner? commands = null
)
{
    [Limit("Journal lines that are read over SSH to explain a stopped guest")]
    public const int DefaultLineCount = 300;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);

    /// <summary>Makes one call and caches nothing. A period can be large, so each caller keeps only what it needs.</summary>
    public static async Task<JournalPart> ReadPeriodAsync(ProxmoxClient client, JournalPeriod period)
    {
        var lines = await client.GetJournalBetweenAsync(period.Node, period.From, period.Until, CancellationToken.None);
        var filtered = JournalFilter.Reduce(lines, period.MaxLines, period.Vmid);
        return new(
            JournalEntry.Parse(period.Node, filtered.Lines, period.Reference ?? period.Until),
            filtered.LacksStart
        );
    }

    /// <summary>Reads a period or, if a flood of lines exceeds the size limit or the timeout, the latest lines.</summary>
    public static async Task<JournalPart> ReadPeriodOrLatestAsync(
        ProxmoxClient client,
        JournalPeriod period,
        int lineCount
    )
    {
        try
        {
            return await ReadPeriodAsync(client, period);
        }
        catch (ProxmoxException e) when (e.Kind is not ProxmoxFailure.Forbidden)
        {
            var lines = await client.GetJournalAsync(period.Node, lineCount, CancellationToken.None);
            return new(JournalEntry.Parse(period.Node, lines, period.Reference ?? period.Until), LacksStart: true);
        }
    }

    /// <summary>Reads the latest entries through the API, or else over SSH. Returns null if both fail.</summary>
    /// <param name="cluster">The node's cluster.</param>
    /// <param name="node">The node.</param>
    /// <param name="lineCount">The number of lines.</param>
    /// <param name="reference">See <see cref="JournalPeriod.Reference"/>.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async Task<IReadOnlyList<JournalEntry>?> ReadLatestAsync(
        LiveCluster cluster,
        string node,
        int lineCount,
        DateTimeOffset reference,
        CancellationToken cancellationToken
    )
    {
        var result = await readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                CacheDuration,
                client => client.GetJournalAsync(node, lineCount, cancellationToken),
                cancellationToken
            );
        var lines = result.Value ?? await ReadOverSshAsync(cluster, node, lineCount, cancellationToken);
        return lines is null ? null : JournalEntry.Parse(node, lines, reference);
    }

    private async Task<string[]?> ReadOverSshAsync(
        LiveCluster cluster,
        string node,
        int lineCount,
        CancellationToken cancellationToken
    )
    {
        // A watcher has no SSH access.
        if (hosts is null || commands is null)
        {
            return null;
        }

        if (hosts.IsSimulated(cluster.Key) || hosts.Find(cluster.Key, node) is not { } host)
        {
            return null;
        }

        try
        {
            // The account that the SSH setup creates can read the journal directly, and is not allowed to read it as
            // root.
            var result = await commands.RunAsync(
                host,
                new RemoteCommand(
                    "journalctl",
                    "--no-pager",
                    "--output=short",
                    "--lines",
                    lineCount.ToString(CultureInfo.InvariantCulture)
                ),
                cancellationToken
            );
            return result.ExitCode == 0 ? result.Output.Split('\n') : null;
        }
        catch (Exception e) when (e is SshFailedException or IOException)
        {
            return null;
        }
    }
}
