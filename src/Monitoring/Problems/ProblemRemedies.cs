using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Adds the buttons and commands to the fix of an open problem.</summary>
internal static class ProblemRemedies
{
    /// <summary>The fix of a known error comes first, and replaces the general commands of the alert's kind.</summary>
    /// <param name="fix">The fix of an open problem.</param>
    /// <param name="subject">What names the problem.</param>
    /// <param name="alerts">The alerts of its failing items. Empty if only an incident is left.</param>
    /// <param name="incident">The incident whose fix is shown.</param>
    /// <param name="view">The cluster.</param>
    public static ProblemFix AddForAlerts(
        ProblemFix fix,
        IProblemSubject subject,
        IReadOnlyList<Alert> alerts,
        Incident? incident,
        ClusterView? view
    )
    {
        var knownCommands = alerts.Select(a => a.GetFacts<KnownErrorFacts>()?.Command).OfType<FixCommand>().ToList();
        var isExplained =
            alerts.Count > 0 && alerts.All(alert => Evidence.Find(alert.Evidence, EvidenceKind.Advice) is not null);
        var values = RemedyValues.Create(
            view,
            subject.Target,
            [.. alerts.SelectMany(GetItems)],
            ("node", subject.Node),
            RemedyValues.Flag("explained", isExplained)
        );
        var general = Remedy.Resolve(subject.Kind, values);
        // The incident's own fix has passed the guardrails of its runbook.
        var proposedTool = fix.State is ProblemFixState.Manual ? null : incident?.Proposal?.Tool;
        var ofErrors = alerts.Select(alert => alert.Offer).OfType<ProposedCall>().Distinct();
        List<ProposedCall> offers =
        [
            .. ofErrors,
            .. general.Offers.Where(call => call.Tool != proposedTool),
            .. fix.Offers,
        ];
        return fix with
        {
            Offers = offers,
            // "No automatic fix" would contradict the button below it.
            Note = offers.Count > 0 && incident is { IsEscalatedWithoutFix: true } ? null : fix.Note,
            Commands = knownCommands.Count > 0 ? [.. knownCommands.Distinct()] : general.Commands,
        };
    }

    public static ProblemFix AddForFault(ProblemFix fix, string kind, string target, ClusterView? view)
    {
        var general = Remedy.Resolve(kind, RemedyValues.Create(view, target, []));
        var grants = kind is ProblemKind.PartlyVisible ? view?.Header.Access?.FixCommands ?? [] : [];
        return fix with
        {
            Offers = general.Offers,
            Commands = [.. general.Commands, .. grants.Select(command => new FixCommand(FixCommand.AnyNode, command))],
        };
    }

    private static IReadOnlyList<AlertItem> GetItems(Alert alert)
    {
        if (AlertKinds.IsApp(alert.Kind))
        {
            return [.. alert.GetFacts<AppAlertFacts>()?.Apps.Select(app => new AlertItem(app.Name)) ?? []];
        }

        return alert.Kind is AlertKinds.PoolHealth or AlertKinds.DiskHealth or AlertKinds.ThinMetadata
            ? [.. alert.GetFacts<ComponentFacts>()?.Components.Select(component => new AlertItem(component.Id)) ?? []]
            : alert.GetFacts<ItemFacts>()?.Items ?? [];
    }
}
