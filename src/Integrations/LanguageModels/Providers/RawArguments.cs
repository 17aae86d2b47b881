using System.Text;
using System.Text.Json;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Preserves the arguments of a tool call exactly as the model wrote them. A dictionary would drop duplicate keys,
/// which the safety gate must see.
/// </summary>
internal static class RawArguments
{
    private const string RawJsonKey = "raw_arguments";
    private const string ErrorKey = "flaw";
    private const string UndeclaredKey = "undeclared";

    /// <summary>
    /// Returns the bytes to pass to the safety gate. Null if the call is invalid or was not created by a provider or
    /// <see cref="CreateCall"/>.
    /// </summary>
    public static ReadOnlyMemory<byte>? GetBytes(FunctionCallContent call) =>
        GetError(call) is null && GetProperty(call, RawJsonKey) is { } raw
            ? new ReadOnlyMemory<byte>(Encoding.UTF8.GetBytes(raw))
            : default(ReadOnlyMemory<byte>?);

    /// <summary>
    /// Returns why a call is invalid, worded for the model, or null if it may be passed to the safety gate.
    /// </summary>
    public static string? GetError(FunctionCallContent call) => GetProperty(call, ErrorKey);

    /// <summary>Whether a call from the current response is invalid because its tool was not declared to the model.</summary>
    public static bool IsUndeclared(FunctionCallContent call) =>
        call.AdditionalProperties?.GetValueOrDefault(UndeclaredKey) is true;

    public static FunctionCallContent CreateUndeclaredCall(string id, string name, string json)
    {
        var call = CreateCall(id, name, json, "There is no tool of that name.");
        call.AdditionalProperties![UndeclaredKey] = true;
        return call;
    }

    /// <summary>
    /// Creates a call from JSON text. An invalid call gets no parsed arguments, so that the history stays valid for
    /// every provider API.
    /// </summary>
    public static FunctionCallContent CreateCall(string id, string name, string json, string? error = null)
    {
        var arguments = new Dictionary<string, object?>();
        try
        {
            using var document = JsonDocument.Parse(json);
            if (document.RootElement.ValueKind != JsonValueKind.Object)
            {
                error ??= "The arguments are not a JSON object.";
            }
            else if (error is null)
            {
                foreach (var property in document.RootElement.EnumerateObject())
                {
                    arguments[property.Name] = property.Value.Clone();
                }
            }
        }
        catch (JsonException)
        {
            error ??= "The arguments are not valid JSON.";
        }

        var call = new FunctionCallContent(id, name, arguments)
        {
            AdditionalProperties = new() { [RawJsonKey] = json },
        };
        if (error is not null)
        {
            call.AdditionalProperties[ErrorKey] = error;
        }

        return call;
    }

    /// <summary>Returns the call with its argument text transformed. An invalid call is returned unchanged.</summary>
    public static FunctionCallContent Transform(FunctionCallContent call, Func<string, string> transform)
    {
        if (GetError(call) is not null || GetProperty(call, RawJsonKey) is not { } raw)
        {
            return call;
        }

        var transformed = CreateCall(call.CallId, call.Name, transform(raw));
        foreach (var (name, value) in call.AdditionalProperties ?? [])
        {
            transformed.AdditionalProperties?.TryAdd(name, value);
        }

        return transformed;
    }

    // A history that was loaded from the database contains JSON elements instead of strings.
    public static string? GetProperty(FunctionCallContent call, string name) =>
        call.AdditionalProperties?.GetValueOrDefault(name) switch
        {
            string text => text,
            JsonElement { ValueKind: JsonValueKind.String } element => element.GetString(),
            _ => null,
        };
}
