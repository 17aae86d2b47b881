using System.Globalization;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Events;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.LanguageModels.Providers.Middleware;
using Jarvis.Server.LanguageModels.Registry;
using Jarvis.Server.LanguageModels.Spending;
using Jarvis.Server.Platform.Editing;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.Assistant.Models;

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
    EventLog events
)
{
    private const int MaxModels = 16;

    [Limit("Default context size of Claude, in tokens")]
    private const int ClaudeContextTokens = 200_000;
    private const int ClaudeOutputTokens = 8_192;
    private const int DefaultContextTokens = 8_192;
    private const string ClaudeName = "Claude";
    private const decimal MicrosPerDollar = 1_000_000;
    private readonly EditLock _lock = new();

    public async Task<ModelsView> GetViewAsync(CancellationToken cancellationToken)
    {
        var stored = await store.ReadAsync(cancellationToken);
        var state = await spendLedger.GetStateAsync(cancellationToken);
        var providers = (await providerList.GetAllAsync(cancellationToken)).ToDictionary(
            p => p.Name,
            StringComparer.OrdinalIgnoreCase
        );
        return new(
            [
                .. (await chain.GetOrderedAsync([], "", cancellationToken))
                    .Where(c => providers.ContainsKey(c.Name))
                    .Select(c =>
                        ToView(
                            c,
                            providers[c.Name],
                            providerList.IsConfigured(c.Name) ? null : stored.FirstOrDefault(s => s.Name == c.Name)
                        )
                    ),
            ],
            new(
                state.DailyCap / MicrosPerDollar,
                state.MonthlyCap / MicrosPerDollar,
                state.Fixed.Daily,
                state.Fixed.Monthly
            ),
            [.. ClaudeModels.Current.Select(model => new KnownModel(model.Id, model.Price.Input, model.Price.Output))]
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
        var name = request.Kind is ModelKind.Claude ? ClaudeName : request.Name;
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
            || request.Kind is not ModelKind.Claude && name.Equals(ClaudeName, StringComparison.OrdinalIgnoreCase)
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

        events.PostUserEvent("model.removed", Severity.Info, actor, $"Removed model {model.Name}.");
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
        var isClaude = request.Kind is ModelKind.Claude;
        var name = isClaude ? ClaudeName : request.Name;
        var before = (await store.ReadAsync(cancellationToken)).FirstOrDefault(saved =>
            saved.Kind == request.Kind && saved.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
        );
        var key = request.Key?.Trim();
        var model = new StoredModel
        {
            Name = before?.Name ?? "The server",
            Kind = request.Kind!.Value,
            Address = isClaude ? null : ParseAddress(request.Address),
            Model = isClaude ? ClaudeModels.Default : "",
            ContextTokens = DefaultContextTokens,
            MaxOutputTokens = OpenAiCompatibleOptions.DefaultOutputTokens(DefaultContextTokens),
            HasKey = key is null ? before?.HasKey is true : key.Length > 0,
        };
        if (Validate(model, before, key) is { } error)
        {
            return error;
        }

        var provider = providerList.Create(model, key is { Length: > 0 } ? key : null);
        try
        {
            return new AvailableModels(await provider.ListModelsAsync(cancellationToken));
        }
        catch (ProviderException e)
        {
            return ApiError.Unprocessable("MODEL_LIST", e.Message);
        }
        finally
        {
            (provider as IDisposable)?.Dispose();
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
        StoredModel? before,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var key = request.Key?.Trim();
        var isClaude = request.Kind is ModelKind.Claude;
        var model = new StoredModel
        {
            Name = name,
            Kind = request.Kind!.Value,
            Model = request.Model,
            Address = isClaude ? null : ParseAddress(request.Address),
            ContextTokens = request.ContextTokens ?? (isClaude ? ClaudeContextTokens : DefaultContextTokens),
            MaxOutputTokens = request.MaxOutputTokens
                ?? DefaultOutputTokens(isClaude, request.ContextTokens ?? DefaultContextTokens),
            CallsTools = isClaude || request.CallsTools,
            InputPerMillion = request.InputPerMillion,
            OutputPerMillion = request.OutputPerMillion,
            HasKey = key is null ? before?.HasKey is true : key.Length > 0,
            HideNames = request.HideNames,
            AllowBackground = request.AllowBackground,
            Thinking = request.Thinking,
            DailyTokens = request.DailyTokens,
        };
        if (Validate(model, before, key) is { } error)
        {
            return error;
        }

        // Changes to prices and token limits need no test, and must remain possible when the budget is used up.
        int? reportedContext = null;
        if (
            !request.SkipTest
            && (before is null || key is not null || before.Model != model.Model || before.Address != model.Address)
        )
        {
            (var testError, reportedContext) = await TestUnsavedAsync(model, key, cancellationToken);
            if (testError is not null)
            {
                return testError;
            }
        }

        // Claude keeps its default: a larger context only makes long conversations cost more.
        if (!isClaude && request.ContextTokens is null && reportedContext is { } context)
        {
            var output = request.MaxOutputTokens ?? DefaultOutputTokens(isClaude, context);
            model = model with { ContextTokens = context, MaxOutputTokens = Math.Min(output, context / 2) };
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

    private static Uri? ParseAddress(string? address) =>
        Uri.TryCreate(address?.Trim(), UriKind.Absolute, out var parsed) ? parsed : null;

    private static int DefaultOutputTokens(bool isClaude, int contextTokens) =>
        isClaude ? ClaudeOutputTokens : OpenAiCompatibleOptions.DefaultOutputTokens(contextTokens);

    private async Task<(ApiError? Refusal, int? ReportedContext)> TestUnsavedAsync(
        StoredModel model,
        string? key,
        CancellationToken cancellationToken
    )
    {
        var provider = providerList.Create(model, key is { Length: > 0 } ? key : null);
        try
        {
            await tester.TestAsync(provider, cancellationToken);
            return (null, provider.ReportedContextTokens);
        }
        catch (ProviderException e)
        {
            return (e.Kind is ProviderErrorKind.Budget ? null : TestFailed(e), null);
        }
        finally
        {
            (provider as IDisposable)?.Dispose();
        }
    }

    private static ApiError? Validate(StoredModel model, StoredModel? before, string? key)
    {
        if (key is { Length: > 0 } && !new ApiKeySource("", "typed", _ => key).TryRead(out _, out _))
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

        if (model.Kind is ModelKind.Claude)
        {
            if (!model.HasKey)
            {
                return ApiError.BadRequest(
                    "MODEL_KEY",
                    "Claude needs an API key. Create one in the Anthropic Console."
                );
            }

            return model is { InputPerMillion: null, DailyTokens: null } && ClaudeModels.Find(model.Model) is null
                ? ApiError.BadRequest(
                    "MODEL_PRICE",
                    $"The price of {PlainText.Shown(model.Model, 100)} is not known. "
                        + $"Enter its price or a daily token cap, or choose one of {ClaudeModels.CurrentIds}."
                )
                : null;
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

    private static ModelView ToView(ProviderChainEntry chainEntry, ModelProvider provider, StoredModel? stored) =>
        new(
            chainEntry.Name,
            provider is ClaudeProvider ? ModelKind.Claude : ModelKind.OpenAi,
            stored is null,
            provider.Address.GetLeftPart(UriPartial.Path),
            stored?.Model ?? chainEntry.Card?.Id,
            stored?.ContextTokens ?? chainEntry.Card?.ContextTokens,
            stored?.MaxOutputTokens ?? chainEntry.Card?.MaxOutputTokens,
            chainEntry.Card?.CallsTools is not false,
            chainEntry.Card is { Price.IsKnown: true } ? chainEntry.Card.Price.Input : null,
            chainEntry.Card is { Price.IsKnown: true } ? chainEntry.Card.Price.Output : null,
            stored?.HasKey is true,
            provider.HidesNames,
            chainEntry.SkipReason,
            stored?.Thinking ?? chainEntry.Card?.Thinking ?? ThinkingMode.Auto,
            stored?.DailyTokens ?? chainEntry.Card?.DailyTokens,
            provider.ReportedContextTokens,
            provider.HideNamesChoice is null,
            provider.IsHosted,
            provider.HasBackgroundConsent
        );

    private Result<StoredModel, ApiError> Find(IReadOnlyList<StoredModel> stored, string name)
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
