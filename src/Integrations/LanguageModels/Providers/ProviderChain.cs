using System.Data.Common;
using Jarvis.Safety;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>A provider in the fallback order. A skipped provider has no client.</summary>
internal sealed record ProviderChainEntry(string Name, ModelCard? Card, IChatClient? Client, string? SkipReason)
{
    /// <inheritdoc cref="ModelProvider.AllowsBackground"/>
    public bool AllowsBackground { get; init; }

    /// <inheritdoc cref="ModelProvider.FileRecipient"/>
    public FileRecipient? FileRecipient { get; init; }
}

/// <summary>
/// Builds the provider fallback chain, wrapping each client in retry, spending, health, logging and telemetry
/// middleware.
/// </summary>
internal sealed class ProviderChain(
    ProviderList providerList,
    SpendLedger spendLedger,
    ProviderHealth health,
    ModelTelemetry telemetry,
    PseudonymStore pseudonymStore,
    IOptions<AgentOptions> options,
    TimeProvider time,
    ILoggerFactory logs
)
{
    private readonly ILogger _log = logs.CreateLogger<ProviderChain>();

    /// <summary>
    /// Returns the preferred providers followed by the others in configured order, each with the reason if it is
    /// skipped. When one throws <see cref="ProviderException"/> before producing output, the caller tries the next.
    /// </summary>
    /// <param name="preference">Provider names in order of preference. Unknown names are ignored.</param>
    /// <param name="session">The conversation to charge.</param>
    /// <param name="cancellationToken">Cancels reading the spending ledger.</param>
    public async Task<IReadOnlyList<ProviderChainEntry>> GetOrderedAsync(
        IReadOnlyList<string> preference,
        string session,
        CancellationToken cancellationToken
    )
    {
        SpendState? state = null;
        string? spendError = null;
        try
        {
            state = await spendLedger.GetStateAsync(cancellationToken);
        }
        catch (DbException e)
        {
            spendError = e.Message;
        }

        var providers = await providerList.GetAllAsync(cancellationToken);
        var preferred = preference
            .Select(n => providers.FirstOrDefault(p => p.Name.Equals(n, StringComparison.OrdinalIgnoreCase)))
            .OfType<ModelProvider>();
        return [.. preferred.Concat(providers).Distinct().Select(p => CreateEntry(p, session, state, spendError))];
    }

    /// <summary>A client that ignores earlier failures, does not retry and is charged to no conversation.</summary>
    public IChatClient CreateTestClient(ModelProvider provider, ModelCard card)
    {
        IChatClient client = new SpendingClient(
            provider.CreateClient(card),
            new("", provider.Name, card.Id),
            card,
            spendLedger,
            _log
        );
        client = new EmptyAnswerClient(client, provider.Name, card);
        return new LoggingClient(client, provider.Name, card.Id, time, _log);
    }

    private ProviderChainEntry CreateEntry(
        ModelProvider provider,
        string session,
        SpendState? state,
        string? spendError
    )
    {
        var card = provider.Card;
        var skipReason = provider.UnavailableReason
            ?? health.GetUnavailableReason(provider.Name)
            ?? (card, state) switch
            {
                ({ Price.IsFree: true }, _) => null,
                (_, null) => $"{provider.Name} was skipped: cannot read the spending ledger ({spendError}).",
                (_, { Remaining: 0 } spent) => SpendLedger.CreateCapError(provider.Name, spent).Message,
                _ => null,
            };
        var client = skipReason is null ? CreateClient(provider, card, session) : null;
        return new(provider.Name, card, client, skipReason)
        {
            AllowsBackground = provider.AllowsBackground,
            FileRecipient = provider.FileRecipient,
        };
    }

    private IChatClient CreateClient(ModelProvider provider, ModelCard card, string session)
    {
        var client = provider.CreateClient(card);
        if (provider.HidesNames)
        {
            client = new PseudonymClient(client, provider.Name, pseudonymStore);
        }

        client = new RetryingClient(client, options.Value, time);
        client = new HealthClient(client, provider.Name, health);
        client = new SpendingClient(client, new(session, provider.Name, card.Id), card, spendLedger, _log);
        client = new EmptyAnswerClient(client, provider.Name, card);
        client = new LoggingClient(client, provider.Name, card.Id, time, _log, (elapsed, errorType) =>
            telemetry.RecordDuration(provider.Vendor, card.Id, elapsed, errorType)
        );
        return telemetry.Instrument(client, provider.Vendor, card.Id);
    }
}
