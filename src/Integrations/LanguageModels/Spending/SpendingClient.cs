using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Enforces the spending caps. Reserves the maximum cost before a request, then settles the actual cost and adds it to
/// the usage. The cost of an interrupted response is estimated, because the provider still charges for it.
/// </summary>
internal sealed partial class SpendingClient(
    IChatClient inner,
    SpendCharge charge,
    ModelCard card,
    SpendLedger ledger,
    ILogger log
) : StreamingClient(inner)
{
    /// <summary>The key of the request's cost in microdollars in a usage's additional counts.</summary>
    public const string CostMicros = "cost_micros";

    private const int BytesPerToken = 3;
    private const int TokensPerImage = 1_600;

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var sent = messages as IReadOnlyList<ChatMessage> ?? [.. messages];
        var input = EstimateInputTokens(sent, options);
        var output = options?.MaxOutputTokens ?? card.MaxOutputTokens;
        var maxCost = card.Price.GetMaxCostMicros(input, output);
        var tokens = card.DailyTokens is { } cap ? new TokenReservation(input, output, cap) : null;
        // A free model cannot exceed a cap, so it does not wait for the ledger.
        var reservation = card.Price.IsFree
            ? Task.Run(() => ReserveAsync(maxCost, tokens, CancellationToken.None), CancellationToken.None)
            : ReserveAsync(maxCost, tokens, cancellationToken);
        if (!card.Price.IsFree)
        {
            await reservation;
        }

        TokenCounts? used = null;
        var streamedBytes = 0L;
        var wasRejected = false;
        try
        {
            await using var updates = base.GetStreamingResponseAsync(sent, options, cancellationToken)
                .GetAsyncEnumerator(cancellationToken);
            while (true)
            {
                try
                {
                    if (!await updates.MoveNextAsync())
                    {
                        break;
                    }
                }
                catch (ProviderException e)
                    when (streamedBytes == 0 && e.Kind is not (ProviderErrorKind.Cut or ProviderErrorKind.TimedOut))
                {
                    wasRejected = true;
                    throw;
                }

                if (IsTextOnly(updates.Current))
                {
                    streamedBytes += GetByteCount(updates.Current.Contents[0]);
                }
                else
                {
                    streamedBytes += updates.Current.Contents.Sum(GetByteCount);
                    foreach (var usage in updates.Current.Contents.OfType<UsageContent>())
                    {
                        used = ToTokenCounts(usage.Details);
                        (usage.Details.AdditionalCounts ??= [])[CostMicros] = card.Price.GetCostMicros(used);
                    }
                }

                yield return updates.Current;
            }
        }
        finally
        {
            await SettleAsync(
                await reservation,
                wasRejected ? null : used ?? new TokenCounts(input, 0, 0, streamedBytes / BytesPerToken)
            );
        }
    }

    internal static long EstimateInputTokens(IEnumerable<ChatMessage> messages, ChatOptions? options) =>
        (
            messages.SelectMany(m => m.Contents).Sum(GetByteCount)
            + (options?.Tools ?? [])
                .OfType<AIFunctionDeclaration>()
                .Sum(t =>
                    GetUtf8Length(t.Name)
                    + GetUtf8Length(t.Description)
                    + JsonMarshal.GetRawUtf8Value(t.JsonSchema).Length
                )
            + GetUtf8Length(options?.Instructions)
        ) / BytesPerToken;

    private static long GetByteCount(AIContent content) =>
        content switch
        {
            TextContent text => GetUtf8Length(text.Text),
            TextReasoningContent reasoning => GetUtf8Length(reasoning.Text) + GetUtf8Length(reasoning.ProtectedData),
            FunctionCallContent call => GetUtf8Length(call.Name)
                + GetUtf8Length(call.CallId)
                + (call.Arguments ?? new Dictionary<string, object?>()).Sum(a =>
                    GetUtf8Length(a.Key) + GetUtf8Length(a.Value?.ToString())
                ),
            FunctionResultContent result => GetUtf8Length(result.CallId) + GetUtf8Length(result.Result?.ToString()),
            DataContent => TokensPerImage * BytesPerToken,
            _ => 0,
        };

    private static long GetUtf8Length(string? text) => text is null ? 0 : Encoding.UTF8.GetByteCount(text);

    private static TokenCounts ToTokenCounts(UsageDetails usage) =>
        new(
            usage.InputTokenCount ?? 0,
            usage.CachedInputTokenCount ?? 0,
            usage.AdditionalCounts?.GetValueOrDefault(ToolCallBufferingChatClient.CacheWriteTokensKey) ?? 0,
            usage.OutputTokenCount ?? 0
        )
        {
            BilledMicros = usage.AdditionalCounts?.GetValueOrDefault(ToolCallBufferingChatClient.BilledMicrosKey) ?? 0,
        };

    // Requests to a free model are only counted, and must not fail if the ledger is unavailable.
    private async Task<long?> ReserveAsync(long maxCost, TokenReservation? tokens, CancellationToken cancellationToken)
    {
        try
        {
            return await ledger.ReserveAsync(charge, maxCost, tokens, cancellationToken);
        }
        catch (ProviderException) when (card.Price.IsFree)
        {
            return null;
        }
    }

    private async Task SettleAsync(long? reservation, TokenCounts? tokenCounts)
    {
        if (reservation is not { } id)
        {
            return;
        }

        try
        {
            if (tokenCounts is null)
            {
                await ledger.ReleaseAsync(id);
            }
            else
            {
                await ledger.SettleAsync(id, tokenCounts, card.Price.GetCostMicros(tokenCounts));
            }
        }
        catch (DbException e)
        {
            LogSettleFailed(charge.Provider, charge.Model, e.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Cannot record the cost of {Provider} {Model} ({Reason}); the reserved amount counts as spent"
    )]
    private partial void LogSettleFailed(string provider, string model, string reason);
}
