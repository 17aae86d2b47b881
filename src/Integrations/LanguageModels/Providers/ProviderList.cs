using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.LanguageModels;

internal delegate ModelProvider ModelProviderFactory(ModelSettings settings, ApiKeySource key);

/// <summary>
/// Lists the providers from the configuration and from Settings, Claude first. Changes take effect with the next
/// message.
/// </summary>
internal sealed class ProviderList(
    IReadOnlyList<ModelProvider> configured,
    ModelStore store,
    ModelKeyFiles keys,
    IOptionsMonitor<ClaudeOptions> claude,
    ModelProviderFactory createProvider
) : IDisposable
{
    private const string KeyLocation = "Settings → Models";
    private volatile IReadOnlyList<(ModelSettings Model, ModelProvider Provider)> _added = [];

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
                .OrderBy(p => p.Settings.Kind is ModelKind.Claude ? 0 : 1),
        ];
    }

    /// <summary>Whether the configuration defines a provider with this name, which takes precedence.</summary>
    public bool IsConfigured(string name) =>
        configured.Any(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Creates the provider for a stored model.</summary>
    /// <param name="model">The model's settings.</param>
    /// <param name="key">The API key to use, or null for the saved key.</param>
    public ModelProvider Create(ModelSettings model, string? key = null)
    {
        var source = key is not null
            ? new ApiKeySource("", "typed", _ => key, "the API key field")
            : new ApiKeySource(model.HasKey ? keys.GetPath(model.Name) : "", "", _ => null, KeyLocation)
            {
                ReadFile = _ => keys.Read(model.Name),
            };
        return createProvider(model with { Address = model.Address ?? claude.CurrentValue.BaseUrl }, source);
    }

    public void Dispose()
    {
        foreach (var provider in configured.Concat(_added.Select(a => a.Provider)))
        {
            provider.Dispose();
        }
    }
}
