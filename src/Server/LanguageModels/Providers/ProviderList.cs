using System.Data.Common;
using Jarvis.Server.LanguageModels.Registry;
using Jarvis.Server.LanguageModels.Spending;
using Jarvis.Server.Platform.Outbound;
using Jarvis.Server.Platform.Secrets;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>
/// Lists the providers from the configuration and from Settings, Claude first. Changes take effect with the next
/// message.
/// </summary>
internal sealed class ProviderList(
    IReadOnlyList<ModelProvider> configured,
    ModelStore store,
    ModelKeyFiles keys,
    PriceTable prices,
    IOptionsMonitor<ClaudeOptions> claude,
    IOptions<AgentOptions> limits,
    IHttpMessageHandlerFactory httpHandlers,
    TimeProvider time,
    OutboundTransport transport
) : IDisposable
{
    private const string KeyLocation = "Settings → Models";
    private volatile IReadOnlyList<(StoredModel Model, ModelProvider Provider)> _added = [];

    public IReadOnlyList<ModelProvider> Configured => configured;

    public async Task<IReadOnlyList<ModelProvider>> GetAllAsync(CancellationToken cancellationToken)
    {
        try
        {
            var previous = _added;
            var stored = await store.ReadAsync(cancellationToken);
            // A changed model gets a new provider instance. The old one finishes its current answer, and its idle
            // connections time out.
            if (!stored.SequenceEqual(previous.Select(a => a.Model)))
            {
                _added =
                [
                    .. stored.Select(s =>
                        previous.FirstOrDefault(a => a.Model == s) is { Provider: not null } unchanged
                            ? unchanged
                            : (s, Create(s))
                    ),
                ];
            }
        }
        catch (DbException)
        {
            // Use the last known list. The database reports its own failure.
        }

        return
        [
            .. configured
                .Concat(_added.Where(a => !IsConfigured(a.Model.Name)).Select(a => a.Provider))
                .OrderBy(p => p is ClaudeProvider ? 0 : 1),
        ];
    }

    /// <summary>Whether the configuration defines a provider with this name, which takes precedence.</summary>
    public bool IsConfigured(string name) =>
        configured.Any(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Creates the provider for a stored model.</summary>
    /// <param name="model">The model's settings.</param>
    /// <param name="key">The API key to use, or null for the saved key.</param>
    public ModelProvider Create(StoredModel model, string? key = null)
    {
        var source = key is not null
            ? new ApiKeySource("", "typed", _ => key, "the API key field")
            : new ApiKeySource(model.HasKey ? keys.GetPath(model.Name) : "", "", _ => null, KeyLocation)
            {
                ReadFile = _ => keys.Read(model.Name),
            };
        return model.Kind is ModelKind.Claude
            ? new ClaudeProvider(
                new()
                {
                    BaseUrl = claude.CurrentValue.BaseUrl,
                    Model = model.Model,
                    ContextTokens = model.ContextTokens,
                    MaxOutputTokens = model.MaxOutputTokens,
                    InputPerMillion = model.InputPerMillion,
                    HideNames = model.HideNames,
                    AllowBackground = model.AllowBackground,
                    Thinking = model.Thinking,
                    DailyTokens = model.DailyTokens,
                    OutputPerMillion = model.OutputPerMillion,
                },
                source,
                prices,
                limits.Value,
                httpHandlers,
                time
            )
            {
                TimeoutClock = transport.TimeoutClock,
            }
            : new OpenAiCompatibleProvider(
                new()
                {
                    Name = model.Name,
                    Endpoint = model.Address,
                    Model = model.Model,
                    ContextTokens = model.ContextTokens,
                    MaxOutputTokens = model.MaxOutputTokens,
                    CallsTools = model.CallsTools,
                    InputPerMillion = model.InputPerMillion ?? 0,
                    HideNames = model.HideNames,
                    AllowBackground = model.AllowBackground,
                    Thinking = model.Thinking,
                    DailyTokens = model.DailyTokens,
                    OutputPerMillion = model.OutputPerMillion ?? 0,
                },
                source,
                prices,
                limits.Value,
                httpHandlers,
                time
            )
            {
                TimeoutClock = transport.TimeoutClock,
            };
    }

    public void Dispose()
    {
        foreach (var provider in configured.Concat(_added.Select(a => a.Provider)).OfType<IDisposable>())
        {
            provider.Dispose();
        }
    }
}
