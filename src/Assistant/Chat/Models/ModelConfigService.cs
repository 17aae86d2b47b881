using System.Globalization;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Adds, updates, tests and removes models, and sets the spending caps. Changes run one at a time: a model is tested,
/// then saved atomically with its key.
/// </summary>
internal sealed class ModelConfigService(
    ProviderList providerList,
    ProviderChain chain,
    ModelTester tester,
    ModelStore store,
    ModelKeyFiles keys,
    ProviderHealth health,
    SpendLedger spendLedger,
    SafetyKernel kernel,
    EventLog events
)
{
    private const int MaxModels = 16;
    private const decimal MicrosPerDollar = 1_000_000;
    private readonly EditLock _lock = new();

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
                state.Fixed.Monthly
            ),
            [.. ProviderPreset.All.Select(ToView)]
        );
    }

    public async Task<Result<ModelsView, ApiError>> AddAsync(
        ModelRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var stored = await store.ReadAsync(cancellationToken);
        var name = GetName(request);
        if (name is null)
        {
            return ApiError.BadRequest("MODEL_NAME", "Enter a name for the model.");
        }

        if (providerList.IsConfigured(name))
        {
            return DefinedInConfiguration(name);
        }

        if (
            name.Equals(RuleBasedChatClient.Name, StringComparison.OrdinalIgnoreCase)
            || request.Kind is not ModelKind.Claude
                && name.Equals(ClaudeOptions.Name, StringComparison.OrdinalIgnoreCase)
        )
        {
            return ApiError.Conflict("MODEL_EXISTS", $"The name {name} is reserved. Choose another name.");
        }

        if (stored.Any(s => s.Name.Equals(name, StringComparison.OrdinalIgnoreCase)))
        {
            return ApiError.Conflict(
                "MODEL_EXISTS",
                $"A model named {name} already exists. Edit it, or choose another name."
            );
        }

        if (stored.Count >= MaxModels)
        {
            return ApiError.Conflict("TOO_MANY_MODELS", $"At most {MaxModels} models can be added. Remove one first.");
        }

        return await SaveAsync(name, request, null, actor, cancellationToken);
    }

    public async Task<Result<ModelsView, ApiError>> UpdateAsync(
        string name,
        ModelRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var stored = await store.ReadAsync(cancellationToken);
        var found = Find(stored, name);
        if (found.Value is not { } before)
        {
            return found.Error!;
        }

        if (request.Kind != before.Kind)
        {
            return ApiError.BadRequest(
                "MODEL_KIND",
                $"The provider type of {before.Name} cannot be changed. Add a new model instead."
            );
        }

        return await SaveAsync(before.Name, request, before, actor, cancellationToken);
    }

    public async Task<Result<ModelsView, ApiError>> RemoveAsync(
        string name,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var stored = await store.ReadAsync(cancellationToken);
        var found = Find(stored, name);
        if (found.Value is not { } model)
        {
            return found.Error!;
        }

        using (var change = await SecretChange.BeginAsync(keys))
        {
            change.Delete(model.Name);
            await store.RemoveAsync(model.Name, CancellationToken.None);
            change.Commit();
        }

        await EndFileConsentsAsync();
        events.PostUserEvent("model.removed", Severity.Info, actor, $"Removed model {model.Name}.");
        return await GetViewAsync(CancellationToken.None);
    }

    /// <summary>Lets a hosted model always read files, or ends all its consents. A configured model is no exception.</summary>
    public async Task<Result<ModelsView, ApiError>> SetFileConsentAsync(
        string name,
        bool isAllowed,
        Caller.Operator user,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var providers = await providerList.GetAllAsync(cancellationToken);
        if (providers.FirstOrDefault(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is not { } provider)
        {
            return NotFound(name);
        }

        if (provider.FileRecipient is not { } recipient)
        {
            return ApiError.Conflict("MODEL_LOCAL", $"{provider.Name} is a local model, and needs no consent.");
        }

        kernel.FileConsents.SetAlways(recipient, isAllowed, user);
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
            return NotFound(name);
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
            return TestFailed(e);
        }
    }

    public async Task<Result<AvailableModels, ApiError>> ListAvailableAsync(
        AvailableModelsRequest request,
        CancellationToken cancellationToken
    )
    {
        var name = GetName(request);
        var before = (await store.ReadAsync(cancellationToken)).FirstOrDefault(saved =>
            saved.Kind == request.Kind && saved.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
        );
        var key = request.Key?.Trim();
        var model = CreateSettings(before?.Name ?? name ?? "The server", request, before).WithSizes(null, null);
        if (Validate(model, before, key) is { } error)
        {
            return error;
        }

        using var provider = CreateProvider(model, key);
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
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var before = await spendLedger.GetStateAsync(cancellationToken);
        if (request.DailyUsd is not null && before.Fixed.Daily)
        {
            return CapDefinedInConfiguration("Agent:DailyUsd");
        }

        if (request.MonthlyUsd is not null && before.Fixed.Monthly)
        {
            return CapDefinedInConfiguration("Agent:MonthlyUsd");
        }

        await spendLedger.SetCapsAsync(request.DailyUsd, request.MonthlyUsd, cancellationToken);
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

    private async Task<Result<ModelsView, ApiError>> SaveAsync(
        string name,
        ModelRequest request,
        ModelSettings? before,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var key = request.Key?.Trim();
        var model = CreateSettings(name, request, before).WithSizes(request.ContextTokens, request.MaxOutputTokens) with
        {
            Model = request.Model,
            CallsTools = request.Kind is ModelKind.Claude || request.CallsTools,
            InputPerMillion = request.InputPerMillion,
            OutputPerMillion = request.OutputPerMillion,
            CacheReadPerMillion = request.CacheReadPerMillion,
            HideNames = request.HideNames,
            AllowBackground = request.AllowBackground,
            Thinking = request.Thinking,
            DailyTokens = request.DailyTokens,
        };
        if (Validate(model, before, key) is { } error)
        {
            return error;
        }

        int? reportedContext = null;
        if (!request.SkipTest)
        {
            model = await WithListedValuesAsync(model, request, key, cancellationToken);
        }

        // Changes to prices and token limits need no test, and must remain possible when the budget is used up.
        if (!request.SkipTest && (key is not null || GetTarget(before) != GetTarget(model)))
        {
            (reportedContext, var testError) = await TestUnsavedAsync(model, key, cancellationToken);
            if (testError is not null)
            {
                return testError;
            }
        }

        // Ollama reports the context size only after the test has loaded the model.
        if (reportedContext is not null)
        {
            model = model.WithSizes(request.ContextTokens, request.MaxOutputTokens, reportedContext);
        }

        using (var change = await SecretChange.BeginAsync(keys))
        {
            keys.DeleteTempFiles();
            if (key is not null)
            {
                change.Set(name, key);
            }

            await store.SaveAsync(model, CancellationToken.None);
            change.Commit();
        }

        await EndFileConsentsAsync();
        health.RecordSuccess(name);
        if (
            reportedContext is not null
            && (await providerList.GetAllAsync(CancellationToken.None)).FirstOrDefault(p => p.Name == name) is { } saved
        )
        {
            saved.ReportedContextTokens = reportedContext;
        }

        events.PostUserEvent(
            before is null ? "model.added" : "model.changed",
            Severity.Info,
            actor,
            before is null ? $"Added model {name} ({model.Model})." : $"Updated model {name} ({model.Model})."
        );
        return await GetViewAsync(CancellationToken.None);
    }

    private async Task EndFileConsentsAsync()
    {
        try
        {
            FileConsentCleanupWorker.KeepOnly(
                kernel.FileConsents,
                await providerList.GetAllAsync(CancellationToken.None)
            );
        }
        catch (StoreUnavailableException)
        {
            // No consent applies while the store is unavailable, and the worker deletes them later.
        }
    }

    private static string? GetName(AvailableModelsRequest request)
    {
        var preset = ProviderPreset.Resolve(request.Kind!.Value, request.Provider, null);
        return request.Kind is ModelKind.Claude ? preset.Name : request.Name ?? preset.Name;
    }

    private static (string?, Uri?, string?, string?) GetTarget(ModelSettings? model) =>
        (model?.Model, model?.Address, model?.Preset.Id, model?.WorkspaceId);

    private static ModelSettings CreateSettings(string name, AvailableModelsRequest request, ModelSettings? before)
    {
        var kind = request.Kind!.Value;
        var address = request.Address?.Trim()
            ?? ProviderPreset.Resolve(kind, request.Provider, null).Address?.AbsoluteUri;
        var isClaude = kind is ModelKind.Claude;
        return new()
        {
            Name = name,
            Kind = kind,
            Provider = request.Provider,
            Address = !isClaude && Uri.TryCreate(address, UriKind.Absolute, out var parsed) ? parsed : null,
            WorkspaceId = isClaude ? request.WorkspaceId : null,
            Model = "",
            HasKey = request.Key is null ? before?.HasKey is true : request.Key.Trim().Length > 0,
        };
    }

    private ModelProvider CreateProvider(ModelSettings model, string? key) =>
        providerList.Create(model, key is { Length: > 0 } ? key : null);

    /// <summary>Takes the context size and the price from the provider's model list, unless they were entered or are built in.</summary>
    private async Task<ModelSettings> WithListedValuesAsync(
        ModelSettings model,
        ModelRequest request,
        string? key,
        CancellationToken cancellationToken
    )
    {
        using var provider = CreateProvider(model, key);
        var listed = await provider.FindListingAsync(cancellationToken);
        model = model.WithSizes(request.ContextTokens, request.MaxOutputTokens, listed?.ContextTokens);
        var hasPrice = model.InputPerMillion is not null || model.Preset.FindModel(model.Model) is not null;
        return !hasPrice && listed?.InputPerMillion + listed?.OutputPerMillion > 0
            ? model with
            {
                InputPerMillion = listed!.InputPerMillion,
                OutputPerMillion = listed.OutputPerMillion,
                CacheReadPerMillion = listed.CacheReadPerMillion,
            }
            : model;
    }

    /// <summary>Returns the context size that the model reports, if any.</summary>
    private async Task<Result<int?, ApiError>> TestUnsavedAsync(
        ModelSettings model,
        string? key,
        CancellationToken cancellationToken
    )
    {
        using var provider = CreateProvider(model, key);
        try
        {
            await tester.TestAsync(provider, cancellationToken);
            return provider.ReportedContextTokens;
        }
        catch (ProviderException e)
        {
            return e.Kind is ProviderErrorKind.Budget ? new(value: null) : new(error: TestFailed(e));
        }
    }

    private static ApiError? Validate(ModelSettings model, ModelSettings? before, string? key)
    {
        if (key is { Length: > 0 } && ApiKeySource.FromValue(key).Read().Failed)
        {
            return ApiError.BadRequest("MODEL_KEY", "The API key must be a single line without spaces.");
        }

        if (model.MaxOutputTokens >= model.ContextTokens)
        {
            return ApiError.BadRequest("MODEL_SIZE", "The output limit must be less than the context window.");
        }

        if (model.InputPerMillion is null != model.OutputPerMillion is null)
        {
            return ApiError.BadRequest("MODEL_PRICE", "Enter both the input price and the output price, or neither.");
        }

        if (ProviderPreset.Validate(model.Kind, model.Provider) is { } providerError)
        {
            return ApiError.BadRequest("MODEL_KIND", $"The provider is not known for this kind: {providerError}");
        }

        if (!model.HasKey && model.Preset.KeyPage is { } keyPage)
        {
            return ApiError.BadRequest("MODEL_KEY", $"{model.Preset.Name} needs an API key. Create one at {keyPage}.");
        }

        if (model.Kind is ModelKind.Claude)
        {
            return null;
        }

        if (NumericHost.GetError(model.Address?.OriginalString) is { } hostError)
        {
            return ApiError.BadRequest("MODEL_ADDRESS", hostError);
        }

        if (
            model.Address is not { } address
            || address.Scheme != Uri.UriSchemeHttp && address.Scheme != Uri.UriSchemeHttps
            || address.UserInfo.Length > 0
            || address.Query.Length > 0
        )
        {
            return ApiError.BadRequest(
                "MODEL_ADDRESS",
                "The address must start with http:// or https:// and must not contain a user name or a query "
                    + "string. Example: http://127.0.0.1:11434/v1."
            );
        }

        if (model.HasKey && !ApiKeySource.IsSecureAddress(address))
        {
            return ApiError.BadRequest(
                "MODEL_ADDRESS",
                "An API key is sent to this address, so it must start with https:// or point to this machine."
            );
        }

        return key is null && before is { HasKey: true } && !ExternalAddress.HasSameOrigin(before.Address, address)
            ? ApiError.BadRequest(
                "MODEL_KEY",
                $"The saved API key belongs to {before.Address?.GetLeftPart(UriPartial.Authority)}. "
                    + $"Enter the key again for the new address, or send an empty key."
            )
            : null;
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
            settings.HasKey && !isConfigured,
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
            settings.CacheReadPerMillion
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

    private Result<ModelSettings, ApiError> Find(IReadOnlyList<ModelSettings> stored, string name)
    {
        if (providerList.IsConfigured(name))
        {
            return DefinedInConfiguration(name);
        }

        return stored.FirstOrDefault(s => s.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } model
            ? model
            : NotFound(name);
    }

    private static ApiError TestFailed(ProviderException e) => ApiError.Unprocessable("MODEL_SILENT", e.Message);

    private static ApiError NotFound(string name) =>
        ApiError.NotFound("MODEL_UNKNOWN", $"There is no model named {PlainText.Shown(name, 60)}.");

    private static ApiError DefinedInConfiguration(string name) =>
        ApiError.Conflict("MODEL_CONFIGURED", $"{name} is defined in the configuration. Change or remove it there.");

    private static ApiError CapDefinedInConfiguration(string key) =>
        ApiError.Conflict("CAP_CONFIGURED", $"{key} is set in the configuration. Change it there.");
}
