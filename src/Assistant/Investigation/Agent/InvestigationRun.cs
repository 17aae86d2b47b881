using Jarvis.Monitoring.Problems;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>The state of one investigation. One task writes it, and any thread may read <see cref="Result"/>.</summary>
internal sealed class InvestigationRun(string id, DiagnosisRequest subject, Caller caller, DateTimeOffset startedAt)
{
    private readonly Dictionary<string, string> _sources = new(StringComparer.OrdinalIgnoreCase);
    private volatile InvestigationResult _result = new()
    {
        State = InvestigationState.Running,
        StartedAt = startedAt,
        EarlierIncidents = [],
        Steps = [],
    };

    /// <summary>The ID of the incident, or of the tool call that started the investigation.</summary>
    public string Id => id;

    public DiagnosisRequest Subject => subject;

    /// <summary>The identity whose permissions limit the tool calls.</summary>
    public Caller Caller => caller;

    public Turn Turn => field ??= new("investigation", id) { IsQuestion = true, Said = UserText };

    /// <summary>The user's own words, to which web searches and addresses are limited.</summary>
    public string? UserText { get; init; }

    /// <summary>Whether others than the caller can read the result.</summary>
    public bool IsShared { get; init; }

    public Incident? Incident { get; init; }

    public string? Question { get; init; }

    /// <summary>The model provider that requested the investigation, if any.</summary>
    public string? RequestingProvider { get; init; }

    /// <summary>The requesting model or key, if it may not read file content. The report could quote that.</summary>
    public FileRecipient? WithholdsFilesFrom { get; init; }

    /// <summary>Whether a read has returned file content, which the report can quote.</summary>
    public bool HasReadFiles { get; set; }

    /// <summary>Whether a user started the investigation directly. Any other one is background work.</summary>
    public bool IsRequestedByUser { get; init; }

    public InvestigationResult Result => _result;

    /// <summary>Source ID => the text that the model receives. Quotations are checked against it.</summary>
    public IReadOnlyDictionary<string, string> Sources => _sources;

    public void Update(Func<InvestigationResult, InvestigationResult> change) => _result = change(_result);

    public void StartStep(string name, string? arguments = null) =>
        Update(r => r with { Steps = [.. r.Steps, new(name, arguments, InvestigationStepState.Running)] });

    /// <summary>Completes the current step, and returns the ID by which its result can be cited.</summary>
    public string CompleteStep(string text)
    {
        var source = $"S{_sources.Count + 1}";
        _sources[source] = text;
        UpdateStep(step => step with { State = InvestigationStepState.Completed, Source = source });
        return source;
    }

    public void FailStep(string error, InvestigationStepState state = InvestigationStepState.Failed) =>
        UpdateStep(step => step with { State = state, Error = PlainText.Shown(error, 300) });

    public void Finish(InvestigationState state)
    {
        if (_result.Steps is [.., { State: InvestigationStepState.Running }])
        {
            FailStep("The investigation ended before this step finished.");
        }

        Update(r => r with { State = state });
    }

    private void UpdateStep(Func<InvestigationStep, InvestigationStep> change) =>
        Update(r => r with { Steps = [.. r.Steps.SkipLast(1), change(r.Steps[^1])] });
}
