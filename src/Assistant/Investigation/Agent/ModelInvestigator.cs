using Jarvis.Integrations.LanguageModels;
using Jarvis.Monitoring.Problems;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Investigation;

/// <summary>Lets a model continue an investigation, and turns its answer into a verified report.</summary>
internal sealed class ModelInvestigator(
    ModelSelector modelSelector,
    InvestigationToolbox toolbox,
    IOptions<InvestigationOptions> options,
    TimeProvider time
)
{
    /// <summary>Returns null, with the reason in the run's note, if no model is available.</summary>
    public async Task<ProviderCandidate?> SelectProviderAsync(InvestigationRun run, CancellationToken cancellationToken)
    {
        var settings = options.Value;
        var chargeTo = $"{(run.Incident is null ? "investigation" : "incident")} {run.Id}";
        var available = await ListAvailableAsync(run, chargeTo, cancellationToken);
        // A model that requests an investigation receives its result anyway.
        var provider = available.Find(candidate =>
            run.IsRequestedByUser || candidate.AllowsBackground || candidate.Name == run.RequestingProvider
        );
        if (provider is null)
        {
            var unavailable = string.IsNullOrEmpty(settings.Provider)
                ? "No language model is available for a deeper investigation."
                : $"The provider {settings.Provider} in Investigation:Provider is unknown or unavailable.";
            var note = available.Count > 0 ? ModelSelector.DescribeMissingConsent(available[0].Name) : unavailable;
            run.Update(r => r with { Note = note });
        }

        return provider;
    }

    private async Task<List<ProviderCandidate>> ListAvailableAsync(
        InvestigationRun run,
        string chargeTo,
        CancellationToken cancellationToken
    )
    {
        var name = options.Value.Provider;
        if (string.IsNullOrEmpty(name))
        {
            return await modelSelector.ListByStrengthAsync(chargeTo, run.RequestingProvider, cancellationToken);
        }

        return await modelSelector.FindAvailableAsync(name, chargeTo, cancellationToken) is { } named ? [named] : [];
    }

    /// <summary>Adds the report to the run, or a note that says why there is none.</summary>
    public async Task InvestigateAsync(
        InvestigationRun run,
        ProviderCandidate provider,
        CancellationToken cancellationToken
    )
    {
        var settings = options.Value;
        run.Update(r => r with { Provider = provider.Name });
        // Memories are withheld from this provider. The report also reaches the one that requested it.
        run.Turn.Provider = provider.AllowsBackground ? run.RequestingProvider ?? provider.Name : provider.Name;
        // The consent of a conversation also covers an investigation that its model both requests and runs.
        var otherModel = provider.Name == run.RequestingProvider ? null : provider.FileRecipient;
        run.Turn.FileRecipient = run.WithholdsFilesFrom ?? otherModel;
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(settings.MaxSeconds), time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            if (await new InvestigationLoop(run, provider, toolbox, settings, time).RunAsync(linked.Token) is { } draft)
            {
                var report = await VerifyAsync(run, draft, linked.Token);
                run.Update(r => r with { Report = report });
            }
        }
        catch (ProviderException e)
        {
            run.Update(r => r with { Note = ModelSelector.DescribeError(e, Role.Viewer) });
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            run.Update(r => r with { Note = $"The model wrote no report within {settings.MaxSeconds} seconds." });
        }
    }

    private async Task<InvestigationReport> VerifyAsync(
        InvestigationRun run,
        ReportDraft draft,
        CancellationToken cancellationToken
    )
    {
        List<InvestigationClaim> claims = [.. draft.Claims.Select(claim => ClaimVerifier.Verify(claim, run.Sources))];
        List<ProposedCall> fixes = [];
        foreach (var fix in draft.Fixes)
        {
            if (await toolbox.PreviewFixAsync(run, fix, cancellationToken) is { } call && !fixes.Contains(call))
            {
                fixes.Add(call);
            }
        }

        return new(draft.Cause, ClaimVerifier.LimitConfidence(draft.Confidence, claims), claims, draft.NextStep, fixes);
    }
}
