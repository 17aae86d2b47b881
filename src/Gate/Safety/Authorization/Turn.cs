using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// The context of a call: its channel, its conversation and the untrusted text read so far (its taint). Taint is never
/// removed.
/// </summary>
public sealed class Turn(string channel, string conversation)
{
    /// <summary>The channel of the dashboard and the REST API.</summary>
    public const string RestChannel = "rest";

    private ImmutableList<UntrustedSource> _taints = [];
    private ImmutableHashSet<(string Tool, Target? Target)> _requestedCalls = [];
    private ImmutableList<(string Tool, JsonElement Arguments)> _exactCalls = [];
    private ImmutableHashSet<string> _approvalIds = [];

    public string Channel => channel;

    public string Conversation => conversation;

    /// <summary>A call that is repeated with the same key returns the outcome of the first call.</summary>
    public string? IdempotencyKey { get; init; }

    /// <summary>
    /// The digest from a dry run that the user reviewed. The call is refused if it no longer matches. Null skips the
    /// check.
    /// </summary>
    public string? Seen { get; init; }

    /// <summary>The model's own explanation for the call.</summary>
    public string? Reason { get; init; }

    /// <summary>Whether to return as soon as the run has started. The caller then polls for the outcome.</summary>
    public bool AnswerAtOnce { get; init; }

    /// <summary>Whether the call is a step of a job, whose report other operators can read.</summary>
    public bool IsJobStep { get; internal init; }

    /// <summary>Whether the call runs on an approval, after its requester has stopped waiting.</summary>
    internal bool UsesApproval { get; init; }

    /// <summary>Receives the progress of this turn's runs. Must not block or throw.</summary>
    public Action<string, double?>? Progress { get; init; }

    /// <summary>
    /// Receives a file that a tool returns: given its name and size, it returns the stream to write to. Null if the
    /// channel supports only text.
    /// </summary>
    public Func<string, long, Stream>? Receive { get; init; }

    /// <summary>
    /// Whether a user is present to confirm a model's calls. A change that was not recorded with <see cref="Ask"/> or
    /// <see cref="AskExactly"/> then waits for approval, also if it sends data out after untrusted text was read.
    /// </summary>
    public bool ConfirmsUnrequestedCalls { get; init; }

    /// <summary>Whether the model is only to answer a question, in which case its changes are refused.</summary>
    public bool IsQuestion { get; init; }

    /// <summary>Whether the user asked for a later action, so that a schedule can be requested despite <see cref="IsQuestion"/>.</summary>
    public bool AllowsScheduling { get; init; }

    /// <summary>The text of the user's current message, and anything that the user agreed to in it.</summary>
    public string? Said { get; init; }

    /// <summary>The model provider that requests the calls, if any. It has no effect on the gate's decisions.</summary>
    public string? Provider { get; set; }

    /// <summary>The hosted model that receives the results, or null. It gets file content only with consent.</summary>
    public FileRecipient? FileRecipient { get; set; }

    /// <summary>The descriptions of the sources of the untrusted text that was read.</summary>
    public IReadOnlyList<string> Taints => _taints.ConvertAll(source => source.Text);

    internal IReadOnlyList<UntrustedSource> Sources => _taints;

    public bool Tainted => _taints.Count > 0;

    /// <summary>A random delimiter for untrusted text, which that text cannot predict.</summary>
    public string Marker { get; } = RandomNumberGenerator.GetHexString(24, lowercase: true);

    /// <summary>
    /// Records that untrusted text was read. The source is skipped if it, or a more specific form of it, is already
    /// recorded.
    /// </summary>
    public void Mark(string source) => Mark(UntrustedSource.FromText(source));

    /// <inheritdoc cref="Mark(string)"/>
    internal void Mark(UntrustedSource source) =>
        ImmutableInterlocked.Update(
            ref _taints,
            (taints, added) => taints.Exists(taint => taint.Covers(added)) ? taints : taints.Add(added),
            source
        );

    /// <summary>
    /// Records that the user's message requested this tool on this target, as determined by code rather than by the
    /// model.
    /// </summary>
    public void Ask(string tool, Target? target) =>
        ImmutableInterlocked.Update(ref _requestedCalls, (calls, added) => calls.Add(added), (tool, target));

    /// <summary>
    /// Records a call that code derived from the user's message. If it is sent with exactly these arguments, the targets that
    /// the gate finds for it count as requested.
    /// </summary>
    public void AskExactly(string tool, string argumentsJson) =>
        ImmutableInterlocked.Update(
            ref _exactCalls,
            (calls, added) => calls.Add(added),
            (tool, JsonElement.Parse(argumentsJson))
        );

    /// <summary>Discards what the user requested, so that no later call counts as requested.</summary>
    public void RevokeRequests()
    {
        Volatile.Write(ref _exactCalls, []);
        Volatile.Write(ref _requestedCalls, []);
    }

    /// <summary>Wraps untrusted text in delimiters for the model, and taints the turn.</summary>
    public string Wrap(string source, string text)
    {
        Mark(source);
        var content = PlainText.Stripped(text).Replace(Marker, "(marker)", StringComparison.OrdinalIgnoreCase);
        return $"<outside {Marker} source=\"{PlainText.Shown(source, 200).Replace('"', '\'')}\">\n{content}\n</outside {Marker}>";
    }

    internal void AddApproval(string id) =>
        ImmutableInterlocked.Update(ref _approvalIds, (ids, added) => ids.Add(added), id);

    internal bool HasRequestedApproval(string id) => _approvalIds.Contains(id);

    /// <summary>Records the targets of a call that <see cref="AskExactly"/> announced. Ignores any other call.</summary>
    internal void ResolveExactCall(string tool, ReadOnlySpan<byte> argumentsJson, IReadOnlyList<Touched> targets)
    {
        var requested = _exactCalls.FindAll(call => call.Tool == tool);
        if (requested.IsEmpty)
        {
            return;
        }

        var arguments = JsonElement.Parse(argumentsJson);
        if (!requested.Exists(call => JsonElement.DeepEquals(call.Arguments, arguments)))
        {
            return;
        }

        foreach (var target in targets.Select(t => (Target?)t.State.Target).DefaultIfEmpty())
        {
            Ask(tool, target);
        }
    }

    internal bool WasRequested(string tool, IReadOnlyList<Touched> targets) =>
        targets.Count == 0
            ? _requestedCalls.Contains((tool, null))
            : targets.All(t => _requestedCalls.Contains((tool, t.State.Target)));
}
