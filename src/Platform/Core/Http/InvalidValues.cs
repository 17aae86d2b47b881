using System.ComponentModel;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Metadata;

namespace Jarvis.Platform.Core;

/// <summary>Names the field or parameter that a request could not be read for, and the values that it allows.</summary>
internal static partial class InvalidValues
{
    private const int MaxPathLength = 200;

    /// <summary>Returns the error message for a field of the body, or null if the exception has another cause.</summary>
    public static string? DescribeField(JsonException exception, Endpoint? endpoint, JsonSerializerOptions options)
    {
        if (MissingMessage().Match(exception.Message) is { Success: true } missing)
        {
            var parent = exception.Path is ['$', '.', .. var name] && name.Length < MaxPathLength ? name : "The body";
            return $"{parent} must contain {missing.Groups["names"].Value}.";
        }

        // The exception has the field's path, but often names the type of the enclosing record.
        if (
            !exception.Message.StartsWith("The JSON value could not be converted", StringComparison.Ordinal)
            || exception.Path is not { Length: > 1 and < MaxPathLength } path
        )
        {
            return null;
        }

        var type = endpoint?.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType;
        foreach (Match segment in PathSegment().Matches(path))
        {
            var name = segment.Groups["name"].Value;
            type = type is null ? null : BodyFields.FindMember(options.GetTypeInfo(type), name)?.Type;
        }

        return DescribeType(type, options) is { } expected ? $"{path.TrimStart('$', '.')} must be {expected}." : null;
    }

    /// <summary>
    /// Returns the error message for the first query parameter that is missing or unreadable, or null. The generated
    /// request delegates do not report which parameter they could not read.
    /// </summary>
    public static string? DescribeQuery(HttpRequest request, Endpoint? endpoint, JsonSerializerOptions options)
    {
        foreach (var parameter in endpoint?.Metadata.GetOrderedMetadata<IParameterBindingMetadata>() ?? [])
        {
            var type = parameter.ParameterInfo.ParameterType;
            if (!IsFromQuery(parameter, endpoint) || DescribeType(type, options) is not { } expected)
            {
                continue;
            }

            var name = JsonNamingPolicy.CamelCase.ConvertName(parameter.Name);
            var value = request.Query[name].ToString();
            if (value.Length == 0 && !parameter.IsOptional)
            {
                return $"The parameter {name} is required.";
            }

            if (value.Length > 0 && !TypeDescriptor.GetConverter(type).IsValid(value))
            {
                return $"The parameter {name} must be {expected}.";
            }
        }

        return null;
    }

    private static bool IsFromQuery(IParameterBindingMetadata parameter, Endpoint? endpoint) =>
        (endpoint as RouteEndpoint)?.RoutePattern.GetParameter(parameter.Name) is null
        && !parameter.ParameterInfo.GetCustomAttributes(inherit: true).OfType<IFromHeaderMetadata>().Any();

    public static string? DescribeType(Type? declared, JsonSerializerOptions options)
    {
        var type = declared is null ? null : Nullable.GetUnderlyingType(declared) ?? declared;
        return type switch
        {
            { IsEnum: true } => $"one of: {string.Join(", ", ListValues(type, options))}",
            _ when type == typeof(bool) => "true or false",
            _ when type == typeof(int) || type == typeof(long) => "a whole number within the allowed range",
            _ when type == typeof(double) || type == typeof(decimal) => "a number",
            _ when type == typeof(string) => "text in double quotes",
            _ when type == typeof(DateTimeOffset) => "a time such as 2026-06-01T12:00:00Z",
            _ when type == typeof(DateOnly) => "a date such as 2026-06-01",
            _ => null,
        };
    }

    private static IEnumerable<string> ListValues(Type type, JsonSerializerOptions options) =>
        Enum.GetNames(type)
            .Select(name => Enum.Parse(type, name))
            .Select(value => JsonSerializer.SerializeToElement(value, options.GetTypeInfo(type)).ToString())
            .Distinct();

    [GeneratedRegex(@"\['(?<name>.*?)'\]|\[[0-9]+\]|\.(?<name>[^.\[]+)")]
    private static partial Regex PathSegment();

    [GeneratedRegex(@"\AJSON deserialization for type .* was missing required properties[^:]*: (?<names>'.*')")]
    private static partial Regex MissingMessage();
}
