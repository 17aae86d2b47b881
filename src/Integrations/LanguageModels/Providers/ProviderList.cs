using System.Data.Common;
using Jarvis.Platform.Connections;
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
    ConnectionStore<ModelSettings> store,
    IOptionsMonitor<ClaudeOptions> claude,
    ModelProviderFactory createProvider
) : IDisposable
{
    private volatile AddedProviders _added = new(null, []);

    public IReadOnlyList<ModelProvider> Configured => configured;

    public async Task<IReadOnlyList<ModelProvider>> GetAllAsync(CancellationToken cancellationToken)
    {
        try
        {
            var previous = _added;
            var source = await store.Documents.ListAsync(cancellationToken);
            // A changed model gets a new provider instance. The old one finishes its current answer, and its idle
            // connections time out.
            if (!ReferenceEquals(source, previous.Source))
            {
                _added = new(source, [.. store.List().Select(model => previous.FindUnchanged(model) ?? Create(model))]);
            }
        }
        catch (DbException)
        {
            // Use the last known list. The database reports its own failure.
        }

        return
        [
            .. configured
                .Concat(_added.Providers.Where(provider => !IsConfigured(provider.Name)))
                .OrderBy(p => p.Settings.Kind is ModelKind.Claude ? 0 : 1),
        ];
    }

    /// <summary>Whether the configuration defines a provider with this name, which takes precedence.</summary>
    public bool IsConfigured(string name) =>
        configured.Any(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Creates the provider for a model that is stored, or is about to be.</summary>
    public ModelProvider Create(Connection<ModelSettings> connection)
    {
        var model = connection.Settings;
        var key = connection.Secrets.GetValueOrDefault(ModelConnection.KeyName);
        var location = key?.Version == 0 ? "the API key field" : store.Page;
        var source = new ApiKeySource("", key is null ? "" : ModelConnection.KeyName, connection.FindSecret, location);
        var provider = createProvider(model with { Address = model.Address ?? claude.CurrentValue.BaseUrl }, source);
        provider.Version = connection.Version;
        return provider;
    }

    public void Dispose()
    {
        foreach (var provider in configured.Concat(_added.Providers))
        {
            provider.Dispose();
        }
    }

    /// <summary>The providers for one list of stored models, which is the same instance until a change.</summary>
    private sealed record AddedProviders(IReadOnlyList<ModelSettings>? Source, IReadOnlyList<ModelProvider> Providers)
    {
        public ModelProvider? FindUnchanged(Connection<ModelSettings> model) =>
            Providers.FirstOrDefault(provider =>
                provider.Name == model.Settings.Name && provider.Version == model.Version
            );
    }
}
