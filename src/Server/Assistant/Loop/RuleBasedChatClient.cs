using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Answers.Formatters;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Intents.Parsing.Subjects;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.LanguageModels.Selection;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>
/// The built-in assistant: a rule-based chat client that carries out the parsed intent of a message, without a
/// language model. Use one instance per turn. It calls tools like any other provider.
/// </summary>
internal sealed class RuleBasedChatClient(
    LiveClusters clusters,
    Func<CancellationToken, Task<Intent>> resolveIntent,
    DialogueContext previousContext,
    TimeProvider time
) : IChatClient
{
    public const string Name = ProviderCandidate.BuiltInName;
    private Intent _intent = new Intent.Unrecognized();

    /// <summary>The dialog context after this turn.</summary>
    public DialogueContext NextContext { get; private set; } = previousContext.ForNextMessage();

    /// <summary>The action that runs if the user confirms it, or null if nothing was proposed.</summary>
    public Intent.ToolCalls? Proposal { get; private set; }

    /// <summary>The answer's buttons, if it has any.</summary>
    public Intent.Suggestion? Suggestion => _intent as Intent.Suggestion;

    public async Task<ChatResponse> GetResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        var updates = new List<ChatResponseUpdate>();
        await foreach (var update in GetStreamingResponseAsync(messages, options, cancellationToken))
        {
            updates.Add(update);
        }

        return updates.ToChatResponse();
    }

    public async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var last = messages.Last();
        // After a fallback, the last tool results belong to the provider that failed. Start from the user's message.
        if (last.Role == ChatRole.Tool && _intent is Intent.ToolCalls pendingCalls)
        {
            List<ToolAnswer> answers =
            [
                .. last.Contents.OfType<FunctionResultContent>().Select(c => (ToolAnswer)c.RawRepresentation!),
            ];
            if (pendingCalls.Then is { } createAnswer)
            {
                _intent = createAnswer(answers);
                NextContext = previousContext.AfterAnswer(_intent);
                yield return CreateText(BuildReply());
                yield break;
            }

            if (
                _intent is Intent.ToolCalls { GrowByGib: { } addGib, Target: { } guest }
                && answers is [{ Result: { } settings }]
                && ResponseFormatter.GetDisks(settings).Where(d => !d.IsHostPath).ToList() is [var disk]
            )
            {
                // The guest has only one disk, so resize that one.
                var arguments = (JsonObject)pendingCalls.Requests[0].Arguments.DeepClone();
                (arguments["disk"], arguments["add_gib"]) = (disk.Slot, addGib);
                _intent = new Intent.ToolCalls([new("resize_disk", arguments)], Topic.Action, IsExact: true)
                {
                    Target = guest,
                    Action = ActionKind.Resize,
                };
                yield return CreateToolCalls((Intent.ToolCalls)_intent);
                yield break;
            }

            if (TaskQuery.Continue(pendingCalls, answers, GetViews(clusters), time.GetUtcNow()) is { } lookup)
            {
                _intent = lookup;
                yield return CreateToolCalls(lookup);
                yield break;
            }

            var text = FormatResults(answers);
            // The diagnosis reads journals, which a user with a narrower scope may not see.
            var next = clusters.All.All(c => c.CanSeeAll())
                ? DiagnosisQuery.Continue(pendingCalls, text)
                : DiagnosisQuery.ContinueWithProblems(pendingCalls, text);
            if (next is { } diagnosis)
            {
                _intent = diagnosis;
                yield return CreateToolCalls(diagnosis);
                yield break;
            }

            if (
                pendingCalls is { Action: null, Symptom: null }
                && AnswerRow.List(pendingCalls, answers, text, GetViews(clusters)) is { Count: > 0 } rows
            )
            {
                NextContext = NextContext with { Rows = rows };
            }

            yield return CreateText(text);
            yield break;
        }

        _intent = await resolveIntent(cancellationToken);
        NextContext = previousContext.AfterAnswer(_intent);
        if (_intent is Intent.ToolCalls calls && (calls.Action is null || calls.IsExact))
        {
            _intent = ExpandPerNode(calls);
            yield return CreateToolCalls((Intent.ToolCalls)_intent);
            yield break;
        }

        yield return CreateText(BuildReply());
    }

    public object? GetService(Type serviceType, object? serviceKey = null) =>
        serviceType.IsInstanceOfType(this) ? this : null;

    public void Dispose()
    {
        // Nothing to dispose.
    }

    private Intent.ToolCalls ExpandPerNode(Intent.ToolCalls calls) =>
        calls with
        {
            Requests = [.. calls.Requests.SelectMany(call => ExpandPerNode(call))],
            Parts = [.. calls.Parts.Select(part => ExpandPerNode(part))],
        };

    // If several nodes or clusters have a storage of this name, list its content on each of them.
    private IEnumerable<ToolCallRequest> ExpandPerNode(ToolCallRequest call)
    {
        if (call.Tool is not ("get_storage_content" or "get_storage_usage") || call.Arguments.ContainsKey("node"))
        {
            return [call];
        }

        var views = GetViews(clusters);
        var storages =
            from view in views
            where call.Arguments["cluster"] is not { } clusterKey || $"{clusterKey}" == view.Key
            from storage in view.Storages
            where storage is { Missing: false, Status: StorageStatus.Available }
            where storage.Name == $"{call.Arguments["storage"]}"
            select (Cluster: view.Key, Node: storage.Shared ? null : storage.Node);
        var places = storages.Distinct().Take(8).ToList();
        return places.Count < 2 ? [call] : places.Select(CreateCall);

        ToolCallRequest CreateCall((string Cluster, string? Node) place)
        {
            var arguments = (JsonObject)call.Arguments.DeepClone();
            if (place.Node is not null)
            {
                arguments["node"] = place.Node;
            }

            if (views.Count > 1)
            {
                arguments["cluster"] = place.Cluster;
            }

            return call with
            {
                Arguments = arguments,
            };
        }
    }

    private static ChatResponseUpdate CreateToolCalls(Intent.ToolCalls calls) =>
        new(
            ChatRole.Assistant,
            [
                .. calls.Requests.Select(
                    (c, i) =>
                        (AIContent)
                            RawArguments.CreateCall(
                                $"{$"call_{Guid.NewGuid():N}"[..16]}{i}",
                                c.Tool,
                                c.Arguments.ToJsonString()
                            )
                ),
            ]
        )
        {
            FinishReason = ChatFinishReason.ToolCalls,
        };

    private ChatResponseUpdate CreateText(string text)
    {
        var ignored = _intent.IgnoredWords is { } words ? $"\n\nI ignored {words}." : "";
        return new(ChatRole.Assistant, $"{_intent.Notice} {text}{ignored}".TrimStart())
        {
            FinishReason = ChatFinishReason.Stop,
        };
    }

    private string FormatResults(IReadOnlyList<ToolAnswer> answers)
    {
        if (_intent is not Intent.ToolCalls calls)
        {
            return "";
        }

        if (MemoryIntentParser.GetMemoryId(answers) is { } memory)
        {
            NextContext = NextContext with { LastMemoryId = memory };
        }

        return calls.Topic switch
        {
            _ when calls.Describe is { } describe => describe(answers),
            Topic.FailureCause => TaskQuery.DescribeCauses(calls, answers, GetViews(clusters)),
            Topic.Diagnosis => DiagnosisFormatter.Describe(calls, answers, time.GetUtcNow()),
            _ => new ResponseFormatter(calls, time.GetUtcNow()) { Clusters = GetViews(clusters) }.Format(answers),
        };
    }

    private string BuildReply()
    {
        switch (_intent)
        {
            case Intent.ToolCalls calls:
                Proposal = calls;
                return $"{calls.Preamble} {DescribeProposal(calls)}".TrimStart();
            case Intent.Hypothetical hypothetical:
                Proposal = hypothetical.Proposal;
                return $"That was a question, so I changed nothing. {DescribeProposal(hypothetical.Proposal)} "
                    + $"If an action needs approval, you will first see its plan and what it would interrupt.";
            case Intent.DirectReply directReply:
                return directReply.Text;
            case Intent.Suggestion suggestion:
                return suggestion.Text;
            case Intent.Unrecognized noMatch:
                return noMatch.Reply;
            case Intent.Greeting:
                return "At your service. Ask me about any node, guest, storage, backup or task, or tell me what to do.";
            default:
                return HelpText.Create(GetViews(clusters));
        }
    }

    private string DescribeProposal(Intent.ToolCalls calls) =>
        new ResponseFormatter(calls, time.GetUtcNow()) { Clusters = GetViews(clusters) }.FormatProposal()
        + " Say yes to confirm.";

    private static IReadOnlyList<ClusterView> GetViews(LiveClusters clusters) =>
        [.. clusters.All.Select(c => c.Current.View)];
}
