using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>Runs the tools that exist only in a conversation. They reach no cluster, so they are not in the catalog.</summary>
internal sealed class LocalTools(
    SafetyKernel kernel,
    CapabilityIndex index,
    CapabilityFilter filter,
    ActionHistoryRecorder actionHistory
)
{
    public const string WithdrawRequest = "withdraw_request";

    /// <summary>The local tools that are listed instead of declared. The prompt says what they are for.</summary>
    public static IReadOnlyList<string> Signatures { get; } = [ManualFinder.Signature, $"{WithdrawRequest}()"];

    public static string QueryError { get; } = $"query must be 1 to {CapabilityIndex.MaxQueryLength} characters.";

    public static bool Contains(string name) =>
        name is ToolDeclarations.ReadMore or ToolFinder.Name or ManualFinder.Name or WithdrawRequest;

    /// <param name="name">A name that <see cref="Contains"/> accepts.</param>
    /// <param name="arguments">A valid JSON object.</param>
    /// <param name="turn">The turn of the call.</param>
    /// <param name="provider">The provider that made the call.</param>
    /// <param name="actions">The actions of the answer so far.</param>
    public ToolAnswer Run(
        string name,
        ReadOnlyMemory<byte> arguments,
        AgentTurn turn,
        ProviderCandidate provider,
        ActionSequence actions
    )
    {
        if (name is ToolDeclarations.ReadMore)
        {
            return ReadMore(turn, provider, arguments);
        }

        if (name is WithdrawRequest)
        {
            return Withdraw(turn, actions);
        }

        if (ReadQuery(arguments) is not { } query)
        {
            return CreateAnswer(name, ToolStatus.Failed, QueryError);
        }

        if (name is ManualFinder.Name)
        {
            var sections = ManualFinder.Find(index, query, filter.Create(turn.Caller));
            return CreateAnswer(name, ToolStatus.Completed, sections);
        }

        var finder = new ToolFinder(
            index,
            kernel.Invoker.Catalogue,
            MissingIntegrations.Read(filter),
            turn.GetTools(provider)
        );
        return CreateAnswer(name, ToolStatus.Completed, finder.Find(query));
    }

    /// <summary>Returns null if the query is missing, blank or too long.</summary>
    internal static string? ReadQuery(ReadOnlyMemory<byte> arguments)
    {
        try
        {
            using var document = JsonDocument.Parse(arguments);
            var query = document.RootElement.ReadElement("query")?.GetString()?.Trim();
            return query is { Length: > 0 and <= CapabilityIndex.MaxQueryLength } ? query : null;
        }
        catch (InvalidOperationException)
        {
            // The value is not a string, or not valid Unicode.
            return null;
        }
    }

    private static ToolAnswer CreateAnswer(string tool, ToolStatus status, string text) =>
        new()
        {
            Tool = tool,
            Status = status,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Text = text,
        };

    /// <summary>The gate selects the requests. A model never has an approval id, and so cannot name any other.</summary>
    private ToolAnswer Withdraw(AgentTurn turn, ActionSequence actions)
    {
        IReadOnlyList<Approval> withdrawn;
        try
        {
            withdrawn = kernel.Approvals.WithdrawForReplacement(turn.Caller, turn.Turn);
        }
        catch (StoreUnavailableException)
        {
            return CreateAnswer(WithdrawRequest, ToolStatus.Failed, "The request store is unavailable.");
        }

        if (withdrawn.Count == 0)
        {
            return CreateAnswer(
                WithdrawRequest,
                ToolStatus.Failed,
                "No request of this conversation is waiting. The user may have decided it already."
            );
        }

        actions.Remove(withdrawn);
        var phrases = withdrawn.Select(approval =>
            actionHistory.Describe(approval.Tool, ActionHistoryRecorder.ParseArguments(approval.Plan.Arguments))
        );
        return CreateAnswer(WithdrawRequest, ToolStatus.Completed, $"Withdrawn: {string.Join("; ", phrases)}.");
    }

    /// <summary>
    /// Reads more of a truncated result. It is treated as untrusted text, unless the history holds the result and shows
    /// that it has none.
    /// </summary>
    private ToolAnswer ReadMore(AgentTurn turn, ProviderCandidate provider, ReadOnlyMemory<byte> arguments)
    {
        using var document = JsonDocument.Parse(arguments);
        // Models sometimes send numbers as strings.
        if (
            document.RootElement.ReadString("handle") is not { } handle
            || !int.TryParse(
                document.RootElement.ReadString("offset") ?? "0",
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var offset
            )
        )
        {
            return CreateAnswer(
                ToolDeclarations.ReadMore,
                ToolStatus.Failed,
                "Pass the handle of a truncated result and an offset, which must be an integer of 0 or more."
            );
        }

        var maxLength = ContextBudget.GetChunkLength(provider.Card);
        var cached = kernel.Invoker.More(handle, turn.Caller, offset, maxLength);
        var stored = cached is null ? FindResult(turn.WithholdFiles(provider, [.. turn.History]), handle) : null;
        var chunk = cached
            ?? stored?.Substring(Math.Min(offset, stored.Length), Math.Clamp(stored.Length - offset, 0, maxLength));
        if (chunk is null)
        {
            return CreateAnswer(
                ToolDeclarations.ReadMore,
                ToolStatus.Failed,
                "The result has expired. Call the tool again."
            );
        }

        var continuationHint =
            chunk.Length < maxLength
                ? ""
                : string.Create(CultureInfo.InvariantCulture, $"\n(continues at offset {offset + maxLength})");
        var isUntrusted = stored is null || stored.Contains("<outside ", StringComparison.Ordinal);
        var text =
            (isUntrusted ? turn.Turn.Wrap(ToolDeclarations.ReadMore, ResultText.RemoveTags(chunk)) : chunk)
            + continuationHint;
        return CreateAnswer(ToolDeclarations.ReadMore, ToolStatus.Completed, text);
    }

    /// <summary>Returns the whole text of a result in the history, of which a model may have been sent only a part.</summary>
    private static string? FindResult(IReadOnlyList<ChatMessage> history, string callId) =>
        history
            .SelectMany(m => m.Contents)
            .OfType<FunctionResultContent>()
            .LastOrDefault(r => r.CallId == callId)
            ?.Result?.ToString();
}
