using System.Data.Common;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>The steps of an investigation that need no model: the incident, the diagnosis and earlier incidents.</summary>
internal sealed class InvestigationEvidenceReader(
    DiagnosisService diagnosisService,
    AlertStore alerts,
    IncidentStore incidents,
    SafetyKernel kernel
)
{
    private const int MaxIncidentsSearched = 200;

    [Limit("Earlier problems that an investigation reads")]
    private const int MaxEarlierIncidents = 5;
    private const int MaxSourceLength = 8_000;

    public async Task ReadAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        if (run.Incident is { } incident)
        {
            run.StartStep("Read the incident");
            var evidence = incident.GetAllEvidence(await alerts.FindAsync(incident.Alerts[0], cancellationToken));
            Complete(
                run,
                [
                    $"{Timestamps.FormatExact(incident.OpenedAt)} {incident.Summary}",
                    .. evidence.Select(e => $"{(e.At is null ? "" : Timestamps.FormatExact(e.At))} {e.Describe()}"),
                ]
            );
        }

        await DiagnoseAsync(run, cancellationToken);
        await ReadEarlierIncidentsAsync(run, cancellationToken);
    }

    private async Task DiagnoseAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        run.StartStep("Check for known causes");
        DiagnosisResult diagnosis;
        try
        {
            diagnosis = Redact(await diagnosisService.DiagnoseAsync(run.Subject, cancellationToken));
        }
        catch (InvalidOperationException e)
        {
            run.FailStep(e.Message);
            return;
        }

        run.Update(r => r with { Diagnosis = diagnosis });
        Complete(
            run,
            [
                $"Diagnosis for {Timestamps.FormatExact(diagnosis.At)}: {diagnosis.Summary}",
                .. (diagnosis.RecentActions ?? []).Select(a =>
                    $"Action of Jarvis at {Timestamps.FormatExact(a.At)}: {a.Title} ({a.Outcome})"
                ),
                .. diagnosis.Evidence.Select(e => $"{e.Source}: {e.Text}"),
                .. (diagnosis.Unusual ?? []).Select(text => $"Unusual: {text}"),
                .. (diagnosis.Changes ?? []).Select(c => $"Change at {Timestamps.FormatExact(c.At)}: {c.Summary}"),
                .. diagnosis.Checked.Where(c => c.Error is not null).Select(c => $"Not checked: {c.Name}: {c.Error}"),
                "Details:",
                .. (diagnosis.Measurements ?? []).Except(diagnosis.Unusual ?? []),
                $"Checked: {string.Join(", ", diagnosis.Checked.Where(c => c.Error is null).Select(c => c.Name))}",
            ]
        );
    }

    private async Task ReadEarlierIncidentsAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        run.StartStep("Read earlier incidents");
        var subject = run.Subject;
        IReadOnlyList<Incident> candidates;
        try
        {
            candidates = await incidents.Entries.ListAsync(
                subject.Cluster,
                null,
                run.Incident?.Id,
                MaxIncidentsSearched,
                cancellationToken
            );
        }
        catch (DbException e)
        {
            run.FailStep(e.Message);
            return;
        }

        // An earlier model's guess is left out: quoting it would make it look verified.
        var earlier = candidates
            .Where(i => !i.IsOfEarlierGuest)
            .Where(i => i.Target == subject.Target || i.Kind == run.Incident?.Kind)
            .OrderByDescending(i => i.Target == subject.Target)
            .Take(MaxEarlierIncidents)
            .Select(i => new EarlierIncident(
                i.Id,
                i.Summary,
                i.OpenedAt,
                i.ResolvedAt,
                i.LikelyCause,
                [
                    .. i.Attempts.Select(
                        (attempt, index) =>
                            DescribeAttempt(attempt, i.ResolvedAt is not null && index == i.Attempts.Count - 1)
                    ),
                ]
            ))
            .ToList();
        run.Update(r => r with { EarlierIncidents = earlier });
        Complete(run, earlier.Select(Describe).DefaultIfEmpty("No earlier incidents."));
    }

    private static string Describe(EarlierIncident incident)
    {
        var fixes = string.Join("; ", incident.Fixes.DefaultIfEmpty("none"));
        var state = incident.ResolvedAt is { } resolvedAt
            ? $"Resolved {Timestamps.FormatExact(resolvedAt)}"
            : "Still open";
        return $"{Timestamps.FormatExact(incident.OpenedAt)} {incident.Summary} Cause: {incident.Cause ?? "unknown."} Fixes: {fixes}. {state}.";
    }

    private void Complete(InvestigationRun run, IEnumerable<string> lines) =>
        run.CompleteStep(SourceText.Truncate(Clean(string.Join('\n', lines)), MaxSourceLength));

    // The diagnosis does not pass the gate, which redacts the results of tools.
    private DiagnosisResult Redact(DiagnosisResult diagnosis) =>
        diagnosis with
        {
            Summary = Clean(diagnosis.Summary),
            NextStep = Clean(diagnosis.NextStep),
            OpenProblems = diagnosis.OpenProblems?.Select(p => p with { Summary = Clean(p.Summary) }).ToList(),
            Evidence = [.. diagnosis.Evidence.Select(e => e with { Text = Clean(e.Text) })],
            Unusual = diagnosis.Unusual?.Select(Clean).ToList(),
            Changes = diagnosis.Changes?.Select(c => c with { Summary = Clean(c.Summary) }).ToList(),
            Measurements = diagnosis.Measurements?.Select(Clean).ToList(),
            Checked = [.. diagnosis.Checked.Select(c => c.Error is null ? c : c with { Error = Clean(c.Error) })],
        };

    private string Clean(string text) => kernel.Redacted(PlainText.Stripped(text));

    private static string DescribeAttempt(RemediationAttempt attempt, bool endedProblem)
    {
        var verb = endedProblem && attempt.Outcome is RemediationAttempt.Completed ? "Fixed by" : "Tried";
        return $"{verb} {ToolTitles.QuoteRunbook(attempt.Runbook)}";
    }
}
