using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>How the models that were added in Settings are stored, each with its API key.</summary>
internal static class ModelConnection
{
    public const string KeyName = "key";

    public static ConnectionKind<ModelSettings> Kind { get; } =
        new(
            new("model", ModelSettingsJson.Default.ModelSettings)
            {
                Id = model => GetId(model.Name),
                Validate = Validate,
                LinkedFields = ["address", "hideNames", "allowBackground"],
            },
            "Settings → Models"
        )
        {
            // The address of Claude comes from the configuration, so no form can change it.
            Secrets = model =>
                [
                    new(
                        KeyName,
                        $"the API key of the model {model.Name}",
                        model.Address is null ? "" : ExternalAddress.GetOrigin(model.Address)
                    ),
                ],
        };

    public static string GetId(string name) => name.ToLowerInvariant();

    /// <summary>Checks everything that does not depend on the API key.</summary>
    public static ApiError? Validate(ModelSettings model)
    {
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

        if (model.Kind is ModelKind.Claude)
        {
            return null;
        }

        if (NumericHost.GetError(model.Address?.OriginalString) is { } hostError)
        {
            return ApiError.BadRequest("MODEL_ADDRESS", hostError);
        }

        var isValidAddress =
            model.Address is { } address
            && (address.Scheme == Uri.UriSchemeHttp || address.Scheme == Uri.UriSchemeHttps)
            && address.UserInfo.Length == 0
            && address.Query.Length == 0;
        return isValidAddress
            ? null
            : ApiError.BadRequest(
                "MODEL_ADDRESS",
                "The address must start with http:// or https:// and must not contain a user name or a query "
                    + "string. Example: http://127.0.0.1:11434/v1."
            );
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(ModelSettings))]
[JsonSerializable(typeof(SpendCaps))]
internal sealed partial class ModelSettingsJson : JsonSerializerContext;
