using Jarvis.Monitoring.Problems;

namespace Jarvis.Assistant.Investigation;

/// <summary>Writes the cause to an incident that is still open, which also updates its notification.</summary>
internal sealed class IncidentCausePublisher(IncidentStore incidents)
{
    private const string EventType = "incident.investigated";

    public async Task PublishDiagnosisAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        if (run.Result.Diagnosis is not { Cause: not null, Summary: var cause, NextStep: var nextStep })
        {
            return;
        }

        await incidents.ChangeAsync(
            run.Id,
            EventType,
            $"{run.Incident!.Name}: the diagnosis found a likely cause.",
            i =>
                i.LikelyCause == cause
                    ? null
                    : i with
                    {
                        LikelyCause = cause,
                        NextStep = nextStep is "" ? null : nextStep,
                    },
            null,
            cancellationToken
        );
    }

    public async Task PublishReportAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        if (run.Result.Report is not { } report)
        {
            return;
        }

        // Every viewer can read the incident, its events and its notifications.
        var readers = run.Result.Readers;
        var isWithheld = report.Cause is not null && !readers.Include(null);
        var modelCause = isWithheld ? $"See the investigation. {readers.DescribeRestriction()}" : Summarize(report);
        await incidents.ChangeAsync(
            run.Id,
            EventType,
            $"{run.Incident!.Name}: a model suggested {(modelCause is null ? "no" : "a possible")} cause.",
            i => i.ModelCause == modelCause ? null : i with { ModelCause = modelCause },
            null,
            cancellationToken
        );
    }

    public static string? Summarize(InvestigationReport report)
    {
        var confidence = report.Confidence.ToString().ToLowerInvariant();
        var verified = report.Claims.Count(claim => claim.Status is ClaimStatus.Verified);
        var evidence =
            report.Claims.Count == 0 ? "no evidence cited" : $"{verified} of {report.Claims.Count} claims verified";
        return report.Cause is null ? null : $"{report.Cause} (Confidence: {confidence}; {evidence}.)";
    }
}
