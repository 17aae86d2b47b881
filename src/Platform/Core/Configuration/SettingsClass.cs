using System.Collections.Concurrent;
using System.ComponentModel.DataAnnotations;
using System.Reflection;

namespace Jarvis.Platform.Core;

/// <summary>
/// A public options class and its configuration section. The section follows from the name: <c>AuthOptions</c> is
/// <c>Auth</c>. A <c>Section</c> constant overrides this, and ends in <c>:*</c> for a list.
/// </summary>
internal sealed record SettingsClass(Type Type, string Section, bool Many)
{
    private static readonly ConcurrentDictionary<Assembly, SettingsClass[]> ByAssembly = [];

    public static IReadOnlyList<SettingsClass> Discover(IEnumerable<Assembly> assemblies) =>
        [.. assemblies.SelectMany(assembly => ByAssembly.GetOrAdd(assembly, Read)).OrderBy(found => found.Section)];

    public static IEnumerable<PropertyInfo> GetSettings(Type type) =>
        type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.CanWrite);

    private static SettingsClass[] Read(Assembly assembly) =>
        [
            .. from type in assembly.GetExportedTypes() // GetTypes() would also load the assemblies that internal types reference, including the simulator.
            where
                type is { IsClass: true, IsAbstract: false, IsNested: false }
                && type.Name.EndsWith("Options", StringComparison.Ordinal)
            let section = type.GetField("Section", BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
                ?.GetRawConstantValue() as string
                ?? type.Name[..^"Options".Length]
            let isList = section.EndsWith(":*", StringComparison.Ordinal)
            select new SettingsClass(type, isList ? section[..^2] : section, isList),
        ];
}

/// <summary>Inspects the types of settings and describes the values that they allow.</summary>
internal static class SettingTypes
{
    /// <summary>Returns the element type of a list, or null for other types.</summary>
    public static Type? GetElementType(Type type) =>
        type != typeof(string)
        && type.GetInterfaces()
            .Append(type)
            .FirstOrDefault(i => i.IsGenericType && i.GetGenericTypeDefinition() == typeof(IEnumerable<>))
            is { } list
            ? list.GetGenericArguments()[0]
            : null;

    /// <summary>Whether the type is a nested options class.</summary>
    public static bool IsNested(Type type) => type.IsClass && ServerAssemblies.All.Contains(type.Assembly);

    public static string DescribeAllowedValues(PropertyInfo property)
    {
        var element = GetElementType(property.PropertyType);
        var type = Nullable.GetUnderlyingType(element ?? property.PropertyType) ?? element ?? property.PropertyType;
        var range = property.GetCustomAttribute<RangeAttribute>();
        var rangeText = range is null ? "" : $" from {range.Minimum} to {range.Maximum}";
        var description = type switch
        {
            _ when type == typeof(bool) => "true or false",
            { IsEnum: true } => "one of " + string.Join(", ", Enum.GetNames(type)),
            _ when type == typeof(int) || type == typeof(long) => $"a whole number{rangeText}",
            _ when type == typeof(double) || type == typeof(decimal) => $"a number{rangeText}",
            _ when type == typeof(TimeSpan) => $"a duration in the form hh:mm:ss{rangeText}",
            _ when type == typeof(DateOnly) => "a date such as 2026-11-30",
            _ when type == typeof(Uri) => "an absolute URL such as https://host:port",
            // A pattern's error message names the allowed values, such as "an IPv4 address".
            _ when property.GetCustomAttribute<RegularExpressionAttribute>() is { } pattern => pattern.ErrorMessage
                is null
                ? $"text that matches {pattern.Pattern}"
                : pattern.FormatErrorMessage(""),
            _ when property.GetCustomAttribute<MaxLengthAttribute>() is { } maxLength && element is null =>
                $"text of at most {maxLength.Length} characters",
            _ => "text",
        };
        if (element is null)
        {
            return description;
        }

        return description is "text" ? "a list of strings" : $"a list, each {description}";
    }
}
