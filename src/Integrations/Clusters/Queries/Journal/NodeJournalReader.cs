using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Searches a node's journal over the API, for the Logs tab and for <c>get_journal</c>.</summary>
internal sealed class NodeJournalReader(ErrorCatalog catalog, TimeProvider time)
{
    [Limit("Lines of a node's journal that a search covers by default")]
    public const int DefaultDepth = 5_000;

    /// <summary>Not a real unit: selects the kernel's lines of the whole journal.</summary>
    private const string KernelUnit = "kernel.service";

    [Limit("Period of the journal that is shown for one unit")]
    private const int UnitJournalDays = 7;
    private const int LinesPerBatch = 500;
    private static readonly Version FirstVersionWithFilters = new(9, 2, 4);

    public async Task<JournalPage> ReadAsync(ProxmoxClient client, string node, JournalSearch search)
    {
        var isKernel = search.Unit is KernelUnit;
        var words = search.Text?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];
        var count = isKernel || words.Length > 0 || search.Priority is not null ? search.Depth : search.Lines;
        var unit = isKernel ? null : await GetLoggingUnitAsync(client, node, search.Unit);
        var request = new JournalRequest { Entries = count, After = search.After };

        var filtered = search.Priority is { } priority
            ? await TryReadFilteredAsync(client, node, request with { Priority = (int)priority, Unit = unit })
            : null;
        DateOnly? since =
            filtered is null && unit is not null
                ? DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime.AddDays(-UnitJournalDays))
                : null;
        var source = filtered ?? await ReadUnfilteredAsync(client, node, request, unit, since);

        bool IsMatch(string line) => words.All(word => line.Contains(word, StringComparison.OrdinalIgnoreCase));

        // Matching again after redaction keeps a search from revealing a secret one character at a time.
        var candidates = JournalText
            .RemovePrivateKeys(source.Lines.TakeLast(count))
            .Where(line => IsMatch(line) && (!isKernel || JournalText.IsFromKernel(line)))
            .Reverse();
        var estimatedPriority = filtered is null ? search.Priority : null;
        var matches = candidates
            .Chunk(LinesPerBatch)
            .SelectMany(batch => batch.Zip(catalog.FindErrorLines(batch), JournalText.Classify))
            .Where(line => estimatedPriority is null || line.Priority <= estimatedPriority)
            .Select(line => new JournalLine(JournalText.Show(line.Text), FormatPriority(line.Priority)))
            .Where(line => IsMatch(line.Text))
            .Take(search.Lines + 1)
            .ToList();
        return new(
            [.. matches.Take(search.Lines).Reverse()],
            Math.Min(source.Lines.Count, count),
            matches.Count > search.Lines || source.Lines.Count >= count,
            estimatedPriority is not null,
            since,
            since is null ? source.Cursor ?? search.After : null
        );
    }

    private static string? FormatPriority(JournalPriority? priority) =>
        priority switch
        {
            JournalPriority.Error => "error",
            JournalPriority.Warning => "warning",
            _ => null,
        };

    /// <summary>Returns null if the node cannot filter by priority.</summary>
    private static async Task<JournalLines?> TryReadFilteredAsync(
        ProxmoxClient client,
        string node,
        JournalRequest request
    )
    {
        var info = await client.GetNodeVersionAsync(node, CancellationToken.None);
        if (!Version.TryParse(info.Version, out var version) || version < FirstVersionWithFilters)
        {
            return null;
        }

        try
        {
            return await client.GetJournalLinesAsync(node, request, CancellationToken.None);
        }
        catch (ProxmoxException e) when (e.Status is 400 || e.Kind is ProxmoxFailure.BadAnswer)
        {
            return null;
        }
    }

    private static async Task<JournalLines> ReadUnfilteredAsync(
        ProxmoxClient client,
        string node,
        JournalRequest request,
        string? unit,
        DateOnly? since
    )
    {
        if (unit is null || since is null)
        {
            return await client.GetJournalLinesAsync(node, request, CancellationToken.None);
        }

        var lines = await client.GetUnitLogAsync(node, unit, since.Value, request.Entries, CancellationToken.None);
        return new(lines is ["-- No entries --"] ? [] : lines, null);
    }

    /// <summary>Returns the name to ask Proxmox for. Two services log under another unit than their own.</summary>
    private static async Task<string?> GetLoggingUnitAsync(ProxmoxClient client, string node, string? unit) =>
        unit switch
        {
            "sshd.service" => "ssh.service",
            // Proxmox maps the short name to postfix@-, which runs the daemon only before version 9.
            "postfix.service" when await NodeRelease.GetAsync(client, node, CancellationToken.None) is { Major: < 9 } =>
                "postfix",
            _ => unit,
        };
}
