using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The settings with the sizes and prices that the provider lists, and the context size that a test has shown.</summary>
internal sealed record TestedModel(ModelSettings Settings, int? ReportedContextTokens);

/// <summary>Adds, updates and removes the models in Settings. A model is tested before it is saved with its key.</summary>
internal sealed class ModelEditor(
    ConnectionStore<ModelSettings> store,
    ProviderList providerList,
    ModelTester tester,
    ProviderHealth health,
    SafetyKernel kernel,
    EventLog events
) : ConnectionEditor<ModelRequest, ModelSettings, TestedModel>(store, events)
{
    private const int MaxModels = 16;
    private const string KeyCode = "MODEL_KEY";

    public static ApiError NotFound(string name) =>
        ApiError.NotFound("MODEL_UNKNOWN", $"There is no model named {PlainText.Shown(name, 60)}.");

    public static ApiError TestFailed(ProviderException e) => ApiError.Unprocessable("MODEL_SILENT", e.Message);

    /// <summary>Returns the connection with which to list a provider's models, under the same rules as a save.</summary>
    public Result<Connection<ModelSettings>, ApiError> Resolve(AvailableModelsRequest request)
    {
        var key = EnteredApiKey.Read(request.Key, KeyCode);
        var model = CreateSettings(GetName(request) ?? "The server", request).WithSizes(null, null, hasKey: false);
        if ((key.Error ?? ModelConnection.Validate(model)) is { } invalid)
        {
            return invalid;
        }

        var resolved = Store.Resolve(model, _ => key.Value);
        if (resolved.Failed)
        {
            return CreateSecretError(resolved.Error);
        }

        return CheckKey(resolved.Value) is { } error ? error : resolved.Value;
    }

    /// <summary>Deletes the file consents of models that were removed or have a new address.</summary>
    public async Task EndFileConsentsAsync()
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

    protected override ApiError? CheckEditable(string id) =>
        CheckNotConfigured(id) ?? (Store.FindIntact(id) is null ? NotFound(id) : null);

    protected override Result<ModelSettings, ApiError> ReadSettings(ModelRequest request, ModelSettings? previous)
    {
        if ((previous?.Name ?? GetName(request)) is not { } name)
        {
            return ApiError.BadRequest("MODEL_NAME", "Enter a name for the model.");
        }

        if (previous is null && CheckNew(name, request.Kind!.Value) is { } error)
        {
            return error;
        }

        if (previous is not null && request.Kind != previous.Kind)
        {
            return ApiError.BadRequest(
                "MODEL_KIND",
                $"The provider type of {name} cannot be changed. Add a new model instead."
            );
        }

        return ReadForm(name, request);
    }

    protected override Result<string?, ApiError> ReadSecret(ModelRequest request, string name) =>
        EnteredApiKey.Read(request.Key, KeyCode);

    protected override ApiError CreateSecretError(string detail) => ApiError.BadRequest(KeyCode, detail);

    protected override ApiError? Validate(Draft draft) => CheckKey(draft.Connection);

    protected override bool NeedsTest(Draft draft) => !draft.Request.SkipTest;

    protected override async Task<Result<TestedModel, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    )
    {
        var model = await WithListedValuesAsync(draft, cancellationToken);

        // Changes to prices and token limits need no test, and must remain possible when the budget is used up.
        if (draft.Request.Key is null && GetTarget(draft.Previous?.Settings) == GetTarget(model))
        {
            return new TestedModel(model, null);
        }

        using var provider = providerList.Create(draft.Connection.WithSettings(model));
        try
        {
            await tester.TestAsync(provider, cancellationToken);
        }
        catch (ProviderException e)
        {
            return e.Kind is ProviderErrorKind.Budget ? new TestedModel(model, null) : TestFailed(e);
        }

        // Ollama reports the context size only after the test has loaded the model.
        var reported = provider.ReportedContextTokens;
        return new TestedModel(reported is null ? model : WithReportedSize(model, draft, reported), reported);
    }

    protected override ModelSettings Complete(Draft draft, TestedModel test) => test.Settings;

    protected override ConnectionEvent Describe(SavedChange change, string actor)
    {
        if (change.Current?.Settings is not { } model)
        {
            return new("model.removed", $"Removed model {change.Previous!.Settings.Name}.");
        }

        return change.Previous is null
            ? new("model.added", $"Added model {model.Name} ({model.Model}).")
            : new("model.changed", $"Updated model {model.Name} ({model.Model}).");
    }

    protected override async Task ActivateAsync(SavedChange change)
    {
        await EndFileConsentsAsync();
        if (change.Current?.Settings.Name is not { } name)
        {
            return;
        }

        health.RecordSuccess(name);
        if (
            change.Test?.ReportedContextTokens is { } reported
            && (await providerList.GetAllAsync(CancellationToken.None)).FirstOrDefault(p => p.Name == name) is { } saved
        )
        {
            saved.ReportedContextTokens = reported;
        }
    }

    private static string? GetName(AvailableModelsRequest request)
    {
        var preset = ProviderPreset.Resolve(request.Kind!.Value, request.Provider, null);
        return request.Kind is ModelKind.Claude ? preset.Name : request.Name ?? preset.Name;
    }

    private static (string?, Uri?, string?, string?) GetTarget(ModelSettings? model) =>
        (model?.Model, model?.Address, model?.Preset.Id, model?.WorkspaceId);

    private static ModelSettings CreateSettings(string name, AvailableModelsRequest request)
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
        };
    }

    private static ApiError? CheckKey(Connection<ModelSettings> connection)
    {
        var model = connection.Settings;
        if (!connection.HasSecret(ModelConnection.KeyName))
        {
            return model.Preset.KeyPage is { } keyPage
                ? ApiError.BadRequest(KeyCode, $"{model.Preset.Name} needs an API key. Create one at {keyPage}.")
                : null;
        }

        return model.Address is { } address && !ApiKeySource.IsSecureAddress(address)
            ? ApiError.BadRequest(
                "MODEL_ADDRESS",
                "An API key is sent to this address, so it must start with https:// or point to this machine."
            )
            : null;
    }

    private ApiError? CheckNotConfigured(string name) =>
        providerList.Configured.FirstOrDefault(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            is { } model
            ? ApiError.Conflict(
                "MODEL_CONFIGURED",
                $"{model.Name} is defined in the configuration. Change or remove it there."
            )
            : null;

    private ApiError? CheckNew(string name, ModelKind kind)
    {
        if (CheckNotConfigured(name) is { } error)
        {
            return error;
        }

        if (
            name.Equals(RuleBasedChatClient.Name, StringComparison.OrdinalIgnoreCase)
            || kind is not ModelKind.Claude && name.Equals(ClaudeOptions.Name, StringComparison.OrdinalIgnoreCase)
        )
        {
            return ApiError.Conflict("MODEL_EXISTS", $"The name {name} is reserved. Choose another name.");
        }

        if (Store.FindIntact(ModelConnection.GetId(name)) is not null)
        {
            return ApiError.Conflict(
                "MODEL_EXISTS",
                $"A model named {name} already exists. Edit it, or choose another name."
            );
        }

        return Store.List().Count >= MaxModels
            ? ApiError.Conflict("TOO_MANY_MODELS", $"At most {MaxModels} models can be added. Remove one first.")
            : null;
    }

    private ModelSettings ReadForm(string name, ModelRequest request)
    {
        var hasKey = request.Key is null
            ? Store.FindIntact(ModelConnection.GetId(name))?.HasSecret(ModelConnection.KeyName) is true
            : !string.IsNullOrWhiteSpace(request.Key);
        return CreateSettings(name, request).WithSizes(request.ContextTokens, request.MaxOutputTokens, hasKey) with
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
    }

    /// <summary>Derives the sizes that were not entered. One that another user has saved meanwhile counts as entered.</summary>
    private ModelSettings WithReportedSize(ModelSettings model, Draft draft, int? reportedContext)
    {
        var (request, merged) = (draft.Request, draft.Settings);
        var own = ReadForm(merged.Name, request);
        return model.WithSizes(
            merged.ContextTokens == own.ContextTokens ? request.ContextTokens : merged.ContextTokens,
            merged.MaxOutputTokens == own.MaxOutputTokens ? request.MaxOutputTokens : merged.MaxOutputTokens,
            draft.Connection.HasSecret(ModelConnection.KeyName),
            reportedContext
        );
    }

    /// <summary>Takes the context size and the price from the provider's model list, unless they were entered or are built in.</summary>
    private async Task<ModelSettings> WithListedValuesAsync(Draft draft, CancellationToken cancellationToken)
    {
        using var provider = providerList.Create(draft.Connection);
        var listed = await provider.FindListingAsync(cancellationToken);
        var model = WithReportedSize(draft.Settings, draft, listed?.ContextTokens);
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
}
