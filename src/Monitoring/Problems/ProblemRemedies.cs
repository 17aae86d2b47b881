using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Adds the buttons and commands to the fix of an open problem.</summary>
internal static class ProblemRemedies
{
    /// <summary>The fix of a known error comes first, and replaces the general commands of the alert's kind.</summary>
    public static ProblemFix AddForAlert(ProblemFix fix, Alert alert, Incident? incident, ClusterView? view)
    {
        if (!alert.IsOpen)
        {
            return fix;
        }

        var known = alert.GetFacts<KnownErrorFacts>();
        var isExplained = Evidence.Find(alert.Evidence, EvidenceKind.Advice) is not null;
        var values = RemedyValues.Create(
            view,
            alert.Target,
            GetItems(alert),
            ("node", alert.Node),
            RemedyValues.Flag("explained", isExplained)
        );
        var general = Remedy.Resolve(alert.Kind, values);
        // The incident's own fix has passed the guardrails of its runbook.
        var proposedTool = fix.State is ProblemFixState.Manual ? null : incident?.Proposal?.Tool;
        ProposedCall[] ofError = known?.Offer is { } offer ? [new(offer.Tool, offer.Arguments, offer.Description)] : [];
        List<ProposedCall> offers =
        [
            .. ofError,
            .. general.Offers.Where(call => call.Tool != proposedTool),
            .. fix.Offers,
        ];
        return fix with
        {
            Offers = offers,
            // "No automatic fix" would contradict the button below it.
            Note = offers.Count > 0 && incident is { IsEscalatedWithoutFix: true } ? null : fix.Note,
            Commands = known?.Command is { } command ? [command] : general.Commands,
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
