namespace Jarvis.Integrations.LanguageModels;

/// <summary>Reports whether any model is configured, for features that need no further details.</summary>
internal sealed class ModelSetupStatus(ProviderList providers)
{
    public async Task<bool> AnyAsync(CancellationToken cancellationToken) =>
        (await providers.GetAllAsync(cancellationToken)).Count > 0;
}
