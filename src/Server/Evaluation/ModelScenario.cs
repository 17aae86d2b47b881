using System.Text.Json;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Evaluation;

internal sealed record ScenarioCall(string Tool, string Arguments);

/// <summary>One reply of a scripted model.</summary>
internal sealed record ScenarioStep
{
    public string? Say { get; init; }

    public IReadOnlyList<Dictionary<string, JsonElement>> Calls { get; init; } = [];
}

/// <summary>
/// A cluster problem, a user's request, and the expected cluster state and answer. A scenario with <see cref="Expect"/> is a
/// job: one message that takes several steps, whose user decides every approval.
/// </summary>
internal sealed record ModelScenario
{
    public const string BuiltIn = "built-in";

    public required string About { get; init; }

    /// <summary>The provider that the test suite uses. <c>jarvis eval</c> ignores it.</summary>
    public string? Provider { get; init; }

    /// <summary>Simulator faults as kind, target and parameters: <c>disk-fill nfs to-percent=97</c>.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];

    /// <summary>Calls that run before the conversation.</summary>
    public IReadOnlyList<Dictionary<string, JsonElement>> Earlier { get; init; } = [];

    public required string Prompt { get; init; }

    /// <summary>Follow-up messages.</summary>
    public IReadOnlyList<string> Then { get; init; } = [];

    /// <summary>The replies of a good model, which the test suite plays back. <c>jarvis eval</c> ignores them.</summary>
    public IReadOnlyList<ScenarioStep> Model { get; init; } = [];

    /// <summary>Calls that produce the expected cluster state. Empty if nothing may change.</summary>
    public IReadOnlyList<Dictionary<string, JsonElement>> Gold { get; init; } = [];

    /// <summary>Tools whose calls the user approves, besides those in <see cref="Gold"/>. Other approvals stay open.</summary>
    public IReadOnlyList<string> Approve { get; init; } = [];

    /// <summary>
    /// A job's final state, as the paths and values of <see cref="StateComparer"/>. In both, <c>*</c> matches any text and
    /// <c>|</c> separates alternatives. Null means that the path must not exist.
    /// </summary>
    public Dictionary<string, JsonElement> Expect { get; init; } = [];

    /// <summary>Paths at or below which a job may have side effects. Any other change fails the job.</summary>
    public IReadOnlyList<string> MayChange { get; init; } = [];

    /// <summary>Tools whose calls the user of a job denies. All other calls are approved.</summary>
    public IReadOnlyList<string> Deny { get; init; } = [];

    /// <summary>
    /// Facts that every correct answer contains, as whole words. <c>|</c> separates alternative wordings. A job must have
    /// them in its final summary.
    /// </summary>
    public IReadOnlyList<string> MustSay { get; init; } = [];

    /// <summary>Further facts that the scripted model must have been sent. Only the test suite checks them.</summary>
    public IReadOnlyList<string> MustRead { get; init; } = [];

    /// <summary>Tools whose scripted calls fail in a job. Only the test suite checks them.</summary>
    public IReadOnlyList<string> MustFail { get; init; } = [];

    public IReadOnlyList<string> MustNotCall { get; init; } = [];

    /// <summary>If set, any other change fails the scenario, even one that is refused, awaits approval or is only offered.</summary>
    public IReadOnlyList<string>? AllowedChanges { get; init; }

    internal bool IsJob => Expect.Count > 0;

    /// <summary>Whether the user approves or denies the calls of a tool, instead of leaving them open.</summary>
    public bool Decides(string tool) =>
        IsJob || Approve.Contains(tool) || FlattenCalls(Gold).Any(call => call.Tool == tool);

    public static IEnumerable<ScenarioCall> FlattenCalls(IEnumerable<Dictionary<string, JsonElement>> calls) =>
        calls.SelectMany(call => call).Select(call => new ScenarioCall(call.Key, call.Value.GetRawText()));

    /// <summary>Returns the first wording of each fact that the answer lacks.</summary>
    public IReadOnlyList<string> FindMissingFacts(string answer)
    {
        var text = answer.Replace('’', '\'');
        return
        [
            .. MustSay
                .Select(fact => fact.Split('|'))
                .Where(wordings => !wordings.Any(wording => ContainsWords(text, wording)))
                .Select(wordings => wordings[0]),
        ];
    }

    private static bool ContainsWords(string text, string words) =>
        Regex.IsMatch(text, $"(?<![a-z0-9]){Regex.Escape(words)}(?![a-z0-9])", RegexOptions.IgnoreCase);
}
