using Jarvis.Integrations.LanguageModels;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Investigation;

/// <summary>One conversation in which a model reads until it reports or reaches a limit.</summary>
internal sealed class InvestigationLoop
{
    private const int ReportTokens = 1_500;

    /// <summary>A smaller context cannot hold the tool declarations and their results.</summary>
    [Limit("Context that a model needs to read anything beyond the diagnosis, in tokens")]
    private const int MinContextForTools = 8_000;

    private readonly InvestigationRun _run;
    private readonly InvestigationToolbox _toolbox;
    private readonly IChatClient _client;
    private readonly ModelCard _card;
    private readonly TimeProvider _time;
    private readonly long _startedAt;
    private readonly ChatOptions _chatOptions;
    private readonly InvestigationBudget _budget;
    private readonly List<ChatMessage> _messages;
    private readonly HashSet<string> _callIds = new(StringComparer.Ordinal);

    public InvestigationLoop(
        InvestigationRun run,
        ProviderCandidate provider,
        InvestigationToolbox toolbox,
        InvestigationOptions options,
        TimeProvider time
    )
    {
        _run = run;
        _toolbox = toolbox;
        _client = provider.Client;
        _card = provider.Card!;
        _time = time;
        _startedAt = time.GetTimestamp();
        _chatOptions = BackgroundJobOptions.Create(_card, ReportTokens);
        var maxToolCalls = _card is { CallsTools: true, ContextTokens: >= MinContextForTools }
            ? options.MaxToolCalls
            : 0;
        if (maxToolCalls > 0)
        {
            _chatOptions.Tools = [.. toolbox.Declare(run)];
        }

        _budget = new(options, _card, _chatOptions.MaxOutputTokens ?? ReportTokens);
        _messages =
        [
            new(ChatRole.System, InvestigationPrompt.CreateInstructions(toolbox.DescribeFixTools(), maxToolCalls)),
            new(ChatRole.User, InvestigationPrompt.CreateTask(run, time.GetUtcNow())),
        ];
    }

    private long InputTokens => SpendingClient.EstimateInputTokens(_messages, _chatOptions);

    /// <summary>Returns null, with the reason in the run's note, if the model wrote no report.</summary>
    /// <exception cref="ProviderException">The model is unavailable, or a spending cap was reached.</exception>
    public async Task<ReportDraft?> RunAsync(CancellationToken cancellationToken)
    {
        // Every round uses at least one tool call, so the call limit ends the loop.
        while (_chatOptions.Tools is not null)
        {
            if (FindReachedLimit() is { } limit)
            {
                SetNote($"The investigation stopped collecting evidence because it reached the {limit}.");
                break;
            }

            var response = await SendAsync(ChatToolMode.Auto, cancellationToken);
            var calls = AddToHistory(response);
            if (calls.Count == 0)
            {
                return ReportDraft.Parse(response.Text) ?? await RequestReportAsync(cancellationToken);
            }

            await RunCallsAsync(calls, cancellationToken);
        }

        return await RequestReportAsync(cancellationToken);
    }

    private async Task<ReportDraft?> RequestReportAsync(CancellationToken cancellationToken)
    {
        AppendInstruction(InvestigationPrompt.WriteReport);
        if (!_budget.CanAfford(InputTokens))
        {
            SetNote("The model wrote no report: it could cost more than Investigation:MaxCostCents allows.");
            return null;
        }

        var response = await SendAsync(ChatToolMode.None, cancellationToken);
        if (ReportDraft.Parse(response.Text) is { } draft)
        {
            return draft;
        }

        var isProse =
            response.FinishReason == ChatFinishReason.Stop && !response.Text.Contains('{', StringComparison.Ordinal);
        if (isProse && ReportDraft.FromProse(response.Text) is { Cause: not null } prose)
        {
            return prose;
        }

        SetNote("The model's answer was not a valid report.");
        return null;
    }

    // Some chat templates reject a user message that does not follow an answer.
    private void AppendInstruction(string text)
    {
        var last = _messages[^1];
        if (last.Role == ChatRole.Assistant)
        {
            _messages.Add(new(ChatRole.User, text));
        }
        else if (last.Contents is [.., FunctionResultContent result])
        {
            result.Result = $"{result.Result}\n\n{text}";
        }
        else
        {
            _messages[^1] = new(ChatRole.User, $"{last.Text}\n\n{text}");
        }
    }

    private async Task<ChatResponse> SendAsync(ChatToolMode toolMode, CancellationToken cancellationToken)
    {
        var options = _chatOptions.Clone();
        options.ToolMode = options.Tools is null ? null : toolMode;
        var response = await _client.GetResponseAsync([.. _messages], options, cancellationToken);
        // Some servers report no usage. Counting nothing would disable the cost limit.
        _budget.Spend(
            response.Usage?.AdditionalCounts?.GetValueOrDefault(SpendingClient.CostMicros)
                ?? _card.Price.GetMaxCostMicros(InputTokens, ContextBudget.EstimateTokens(response.Text))
        );
        _run.Update(r => r with { CostMicros = _budget.SpentMicros });
        return response;
    }

    /// <summary>Returns the response's tool calls. A repeated call ID is replaced, because providers reject it.</summary>
    private List<FunctionCallContent> AddToHistory(ChatResponse response)
    {
        List<FunctionCallContent> calls = [];
        foreach (var message in response.Messages)
        {
            for (var i = 0; i < message.Contents.Count; i++)
            {
                if (message.Contents[i] is FunctionCallContent call)
                {
                    calls.Add(_callIds.Add(call.CallId) ? call : ToolCalling.WithNewId(call));
                    message.Contents[i] = calls[^1];
                }
            }

            _messages.Add(message);
        }

        return calls;
    }

    private async Task RunCallsAsync(List<FunctionCallContent> calls, CancellationToken cancellationToken)
    {
        var results = new ChatMessage(ChatRole.Tool, new List<AIContent>());
        _messages.Add(results);
        foreach (var call in calls)
        {
            var text = FindReachedLimit() is { } limit
                ? $"The call was not run: the {limit} was reached."
                : await _toolbox.ReadAsync(_run, call, ContextBudget.GetChunkLength(_card), cancellationToken);
            _budget.CountToolCall();
            results.Contents.Add(new FunctionResultContent(call.CallId, text));
        }
    }

    private string? FindReachedLimit() => _budget.FindReachedLimit(InputTokens, _time.GetElapsedTime(_startedAt));

    private void SetNote(string note) => _run.Update(r => r with { Note = note });
}
