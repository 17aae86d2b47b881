using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>A page of the lab record. <c>Link</c> is the path at which a user can read and download all of it.</summary>
public sealed record LabRecordPage(
    string Markdown,
    [Unit(UnitKind.Identifier)] int Page,
    [Unit(UnitKind.Count)] int Pages,
    string Link
);

internal sealed class LabTools(LabRecordReader reader, TargetResolver resolver)
{
    [Limit("Characters of the lab record in one tool result")]
    private const int MaxPageLength = 16_000;

    /// <summary>A caller that names no part often needs only the start and the link.</summary>
    private const int MaxOverviewPageLength = 5_000;

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description(
        "The documentation of the lab, as Markdown that Jarvis keeps current: nodes, guests with purpose, addresses "
            + "and start order, apps and ports, storages, backups, dependencies and recent changes. To document the "
            + "lab, give the user its link instead of copying it."
    )]
    [Examples(
        "document my lab",
        "write the documentation of my homelab",
        "show the lab record",
        "what is each guest for",
        "create an inventory of everything as Markdown",
        "describe my whole setup",
        "export a wiki page of my infrastructure",
        "list the purpose of all guests",
        "what depends on {guest}",
        "what relies on {storage}",
        "what hardware do I have",
        "explain my lab to someone who has never seen it",
        "how do my services depend on each other",
        "which services depend on the {guest} VM",
        "list the tags in use"
    )]
    [Title("Lab record")]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    [Headline("{?pages>1}Lab record, page {page} of {pages}. The dashboard has all of it.", "Lab record:")]
    [ShowMarkdown("markdown")]
    public async Task<LabRecordPage> GetLabRecordAsync(
        [Description("default: all parts")] LabPart? part = null,
        [
            Description("only rows with this text, such as a guest, app or address"),
            Length(1, 100),
            Format(ValueFormat.Strict)
        ]
            string? search = null,
        [Range(1, 1000)] int page = 1,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var record = await reader.ReadAsync(resolver.GetClusters(cluster), part, cancellationToken);
        var maxLength = part is null && search is null ? MaxOverviewPageLength : MaxPageLength;
        var pages = LabMarkdown.WritePages(search is null ? record : record.Search(search), maxLength);
        return page <= pages.Count
            ? new(pages[page - 1], page, pages.Count, DashboardLinks.LabRecord)
            : throw new ReadFailedException(FormattableString.Invariant($"The last page is {pages.Count}."));
    }
}
