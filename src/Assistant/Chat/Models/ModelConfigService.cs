using System.Globalization;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Saves and tests models, sets the spending caps, and returns the configuration that results.</summary>
internal sealed class ModelConfigService(
    ProviderList providerList,
    ProviderChain chain,
    ModelTester tester,
    ModelEditor editor,
    ProviderHealth health,
    SpendLedger spendLedger,
    SafetyKernel kernel,
    EventLog events
)
{
    private const decimal MicrosPerDollar = 1_000_000;

    public async Task<ModelsView> GetViewAsync(CancellationToken cancellationToken)
    {
        var state = await spendLedger.GetStateAsync(cancellationToken);
        var providers = (await providerList.GetAllAsync(cancellationToken)).ToDictionary(
            p => p.Name,
            StringComparer.OrdinalIgnoreCase
        );
        return new(
            [
                .. (await chain.GetOrderedAsync([], "", cancellationToken))
                    .Where(c => providers.ContainsKey(c.Name))
                    .Select(c => ToView(c, providers[c.Name])),
            ],
            new(
                state.DailyCap / MicrosPerDollar,
                state.MonthlyCap / MicrosPerDollar,
                state.Fixed.Daily,
                state.Fixed.Monthly,
                state.CapsVersion
            ),
            [.. ProviderPreset.All.Select(ToView)]
        );
    }

    /// <summary>Saves a form that has loaded the given version. Without a name, adds a model.</summary>
    public async Task<Result<ModelsView, ApiError>> SaveAsync(
        string? name,
        ModelRequest request,
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var id = name is null ? null : ModelConnection.GetId(name);
        var saved = await editor.SaveAsync(id, request, version, actor, cancellationToken);
        return saved.Failed ? saved.Error : await GetViewAsync(CancellationToken.None);
    }

    public async Task<Result<ModelsView, ApiError>> RemoveAsync(
        string name,
        long? version,
        string actor,
        CancellationToken cancellationToken
    ) =>
        await editor.RemoveAsync(ModelConnection.GetId(name), version, actor, cancellationToken) is { } error
            ? error
            : await GetViewAsync(CancellationToken.None);

    /// <summary>Lets a hosted model always read files, or ends all its consents. A configured model is no exception.</summary>
    public async Task<Result<ModelsView, ApiError>> SetFileConsentAsync(
        string name,
        bool isAllowed,
        Caller.Operator user,
        CancellationToken cancellationToken
    )
    {
        var providers = await providerList.GetAllAsync(cancellationToken);
        if (providers.FirstOrDefault(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is not { } provider)
        {
            return ModelEditor.NotFound(name);
        }

        if (provider.FileRecipient is not { } recipient)
        {
            return ApiError.Conflict("MODEL_LOCAL", $"{provider.Name} is a local model, and needs no consent.");
        }

        kernel.FileConsents.SetAlways(recipient, isAllowed, user);

        // The model may have been removed meanwhile.
        await editor.EndFileConsentsAsync();
        return await GetViewAsync(CancellationToken.None);
    }

    public async Task<Result<ModelTestResult, ApiError>> TestAsync(string name, CancellationToken cancellationToken)
    {
        if (
            (await providerList.GetAllAsync(cancellationToken)).FirstOrDefault(p =>
                p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
            )
            is not { } provider
        )
        {
            return ModelEditor.NotFound(name);
        }

        try
        {
            var result = await tester.TestAsync(provider, cancellationToken);
            health.RecordSuccess(provider.Name);
            return result;
        }
        catch (ProviderException e)
        {
            health.RecordFailure(e);
            return ModelEditor.TestFailed(e);
        }
    }

    public async Task<Result<AvailableModels, ApiError>> ListAvailableAsync(
        AvailableModelsRequest request,
        CancellationToken cancellationToken
    )
    {
        var connection = editor.Resolve(request);
        if (connection.Failed)
        {
            return connection.Error;
        }

        using var provider = providerList.Create(connection.Value);
        try
        {
            return new AvailableModels(await provider.ListModelsAsync(cancellationToken));
        }
        catch (ProviderException e)
        {
            return ApiError.Unprocessable("MODEL_LIST", e.Message);
        }
    }

    public async Task<Result<ModelsView, ApiError>> SetCapsAsync(
        CapsRequest request,
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var before = await spendLedger.GetStateAsync(cancellationToken);
        if (request.DailyUsd is not null && before.Fixed.Daily)
        {
            return CapDefinedInConfiguration("Agent:DailyUsd");
        }

        if (request.MonthlyUsd is not null && before.Fixed.Monthly)
        {
            return CapDefinedInConfiguration("Agent:MonthlyUsd");
        }

        if (
            await spendLedger.SetCapsAsync(request.DailyUsd, request.MonthlyUsd, version, cancellationToken) is
            { } error
        )
        {
            return error;
        }

        var now = await spendLedger.GetStateAsync(CancellationToken.None);
        events.PostUserEvent(
            "spend.capped",
            Severity.Info,
            actor,
            string.Create(
                CultureInfo.InvariantCulture,
                $"Set the model spending caps to {now.DailyCap / MicrosPerDollar:0.00} USD a day and "
                    + $"{now.MonthlyCap / MicrosPerDollar:0.00} USD a month."
            )
        );
        return await GetViewAsync(CancellationToken.None);
    }

    private ModelView ToView(ProviderChainEntry chainEntry, ModelProvider provider)
    {
        var settings = provider.Settings;
        var isConfigured = providerList.IsConfigured(settings.Name);
        var card = provider.Card;
        return new(
            settings.Name,
            settings.Kind,
            isConfigured,
            provider.Address.GetLeftPart(UriPartial.Path),
            settings.Model,
            settings.ContextTokens,
            settings.MaxOutputTokens,
            settings.CallsTools,
            card.Price.IsKnown ? card.Price.Input : null,
            card.Price.IsKnown ? card.Price.Output : null,
            provider.HasKey && !isConfigured,
            provider.HidesNames,
            chainEntry.SkipReason,
            settings.Thinking,
            card.DailyTokens,
            provider.ReportedContextTokens,
            settings.HideNames is null,
            provider.IsHosted,
            settings.AllowBackground,
            provider.Preset.Id,
            settings.WorkspaceId,
            settings.InputPerMillion is not null,
            settings.CacheReadPerMillion,
            provider.Version
        )
        {
            ReadsFiles = provider.FileRecipient is not { } recipient || kernel.FileConsents.AllowsAlways(recipient),
        };
    }

    private static ProviderPresetView ToView(ProviderPreset preset) =>
        new(
            preset.Id,
            preset.Label,
            preset.Kind,
            preset.Name,
            preset.Address?.AbsoluteUri,
            preset.KeyPage?.AbsoluteUri,
            [
                .. preset.CurrentModels.Select(model =>
                    new AvailableModel(model.Id, null, null, null, null).WithPrice(model.Price)
                ),
            ]
        );

    private static ApiError CapDefinedInConfiguration(string key) =>
        ApiError.Conflict("CAP_CONFIGURED", $"{key} is set in the configuration. Change it there.");
}
