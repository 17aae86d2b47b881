using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The request parameters that control thinking.</summary>
internal enum ThinkingControl
{
    /// <summary>No parameter.</summary>
    ModelDefault,

    /// <summary>Anthropic: <c>thinking.type: disabled</c>. OpenAI: <c>reasoning_effort: none</c>. Gemini: a budget of 0.</summary>
    Disabled,

    /// <summary>DeepSeek: <c>thinking.type: disabled</c>.</summary>
    TypeDisabled,

    /// <summary>Anthropic: <c>thinking.type: between_tools</c>.</summary>
    BetweenTools,

    /// <summary>llama.cpp, vLLM and SGLang: <c>chat_template_kwargs.enable_thinking: false</c>.</summary>
    Template,

    /// <summary>Both, because local servers silently ignore the one that they do not know.</summary>
    DisabledAndTemplate,

    /// <summary>For models that always think.</summary>
    LowEffort,
}

/// <summary>How <see cref="PlainReasoning"/> is sent back.</summary>
internal enum ReasoningReplay
{
    /// <summary>In the field in which it arrived.</summary>
    AsReceived,

    /// <summary>Every assistant message has <c>reasoning_content</c>, with a placeholder if it has no reasoning.</summary>
    Required,

    /// <summary>For servers that produce the field but reject it in requests.</summary>
    Omitted,
}

/// <summary>The parameters of one attempt that differ between servers and models.</summary>
internal sealed record AttemptParameters(ThinkingControl Thinking, bool UsesMaxCompletionTokens)
{
    public ReasoningReplay Replay { get; init; }

    public static AttemptParameters From(ChatOptions? options) =>
        options?.AdditionalProperties?.GetValueOrDefault(nameof(AttemptParameters)) as AttemptParameters
        ?? new(ThinkingControl.ModelDefault, false);

    /// <summary>The output limit and the thinking control, for an SDK that maps the standard options correctly.</summary>
    public static ChatOptions ToStandardOptions(ChatOptions? options) =>
        new()
        {
            MaxOutputTokens = options?.MaxOutputTokens,
            Reasoning = From(options).Thinking switch
            {
                ThinkingControl.Disabled => new() { Effort = ReasoningEffort.None },
                ThinkingControl.LowEffort => new() { Effort = ReasoningEffort.Low },
                _ => null,
            },
        };

    public ChatOptions AddTo(ChatOptions? options)
    {
        var copy = options?.Clone() ?? new();
        (copy.AdditionalProperties ??= [])[nameof(AttemptParameters)] = this;
        return copy;
    }
}

/// <summary>Thinking controls in order of preference, and the first one that the model accepted.</summary>
internal sealed class ThinkingControls(params ThinkingControl[] candidates)
{
    public IReadOnlyList<ThinkingControl> Candidates => candidates;

    public int Accepted { get; set; }
}

/// <summary>What one model is known to accept. Lives as long as its provider.</summary>
internal sealed record ParameterSupport(ThinkingControls Auto, ThinkingControls Off)
{
    public bool UsesMaxCompletionTokens { get; set; }

    public ReasoningReplay Replay { get; set; }

    public static ParameterSupport Create(ProviderPreset preset, string model)
    {
        ThinkingControl[] off = [.. preset.ThinkingOff];
        var first = preset.FindModel(model)?.ThinkingOff ?? off[0];
        // Behind a gateway with this API, some OpenAI models accept tools only with thinking off.
        ThinkingControls auto =
            preset.Api is ModelApi.ChatCompletions
                ? new(ThinkingControl.ModelDefault, ThinkingControl.Disabled)
                : new(ThinkingControl.ModelDefault);
        return new(auto, new(off) { Accepted = Array.IndexOf(off, first) });
    }
}

/// <summary>
/// No single parameter turns thinking off everywhere, and servers reject the ones they do not support. Not every error names the
/// parameter, so this client sends a rejected request again with the next candidate, and remembers the one that worked.
/// </summary>
internal sealed partial class ParameterFallbackClient(IChatClient inner, ModelCard model, ParameterSupport support)
    : StreamingClient(inner)
{
    private static readonly string[] ThinkingTerms = ["think", "reasoning", "effort", "chat_template_kwargs"];

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var sent = messages as IReadOnlyList<ChatMessage> ?? [.. messages];
        var isOff = model.Thinking is ThinkingMode.Off || options?.Reasoning?.Effort is ReasoningEffort.None;
        var controls = isOff ? support.Off : support.Auto;
        var index = controls.Accepted;
        var usesMaxCompletionTokens = support.UsesMaxCompletionTokens;
        var replay = support.Replay;
        ProviderException? plainError = null;
        while (true)
        {
            var parameters = new AttemptParameters(controls.Candidates[index], usesMaxCompletionTokens)
            {
                Replay = replay,
            };
            await using var updates = base.GetStreamingResponseAsync(sent, parameters.AddTo(options), cancellationToken)
                .GetAsyncEnumerator(cancellationToken);
            bool hasUpdate;
            try
            {
                hasUpdate = await updates.MoveNextAsync();
            }
            catch (ProviderException e) when (!usesMaxCompletionTokens && Rejects(e, "max_completion_tokens"))
            {
                usesMaxCompletionTokens = true;
                continue;
            }
            catch (ProviderException e) when (replay is not ReasoningReplay.Omitted && RejectsReasoningField(e))
            {
                // The error does not say in a standard way whether the field is missing or unsupported.
                var mayBeMissing = replay is ReasoningReplay.AsReceived && Rejects(e, PlainReasoning.ContentField);
                replay = mayBeMissing ? ReasoningReplay.Required : ReasoningReplay.Omitted;
                continue;
            }
            catch (ProviderException e) when (IsRejection(e))
            {
                var isPlain = parameters.Thinking is ThinkingControl.ModelDefault;
                if (++index < controls.Candidates.Count && (!isPlain || Rejects(e, ThinkingTerms)))
                {
                    plainError = isPlain ? e : plainError;
                    continue;
                }

                // An error about a parameter that the user never chose would mislead.
                throw plainError ?? e;
            }

            controls.Accepted = index;
            support.UsesMaxCompletionTokens = usesMaxCompletionTokens;
            support.Replay = replay;
            while (hasUpdate)
            {
                yield return updates.Current;
                hasUpdate = await updates.MoveNextAsync();
            }

            yield break;
        }
    }

    private static bool IsRejection(ProviderException e) =>
        e is { Kind: ProviderErrorKind.Refused, Status: 400 or 422 };

    private static bool Rejects(ProviderException e, params string[] terms) =>
        IsRejection(e) && terms.Any(term => e.Message.Contains(term, StringComparison.OrdinalIgnoreCase));

    private static bool RejectsReasoningField(ProviderException e) =>
        IsRejection(e) && ReasoningField.IsMatch(e.Message);

    [GeneratedRegex(@"\breasoning_content\b|\bmessages\b.*\breasoning\b|Encrypted content is not supported")]
    private static partial Regex ReasoningField { get; }
}
