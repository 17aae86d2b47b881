using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using Jarvis.Server.Platform.Configuration;
using Jarvis.Server.Platform.Hosting;
using Microsoft.Extensions.Configuration;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>Every configuration key that the server validates at startup, with the values that it takes.</summary>
internal static class SettingsSurface
{
    public static IEnumerable<SurfaceEntry> Collect() =>
        SettingsClass
            .Discover(ServerAssemblies.All)
            .SelectMany(s => DescribeSection(s.Many ? $"{s.Section}:*" : s.Section, s.Type));

    private static IEnumerable<SurfaceEntry> DescribeSection(string section, Type options)
    {
        yield return new(section);
        var defaults = Activator.CreateInstance(options);
        foreach (var property in options.GetProperties(BindingFlags.Public | BindingFlags.Instance))
        {
            if (!property.CanWrite)
            {
                continue;
            }

            var name = property.GetCustomAttribute<ConfigurationKeyNameAttribute>()?.Name ?? property.Name;
            var type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
            if (type != typeof(string) && type.IsAssignableTo(typeof(System.Collections.IEnumerable)))
            {
                name += ":*";
                type = type.GetElementType() ?? type.GenericTypeArguments[^1];
            }

            if (SettingTypes.IsNested(type))
            {
                foreach (var entry in DescribeSection($"{section}:{name}", type))
                {
                    yield return entry;
                }

                continue;
            }

            var (min, max) = WireSchema.GetLimits(property.GetCustomAttributes());
            var required = property.GetCustomAttribute<RequiredAttribute>();
            yield return new SurfaceEntry(SurfaceEntry.Join(section, name))
                .With(Trait.Accepts, AcceptedValues(type))
                .With(Trait.OneOf, type.IsEnum ? Enum.GetNames(type) : [])
                .With(Trait.Min, Convert.ToString(min, CultureInfo.InvariantCulture))
                .With(Trait.Max, Convert.ToString(max, CultureInfo.InvariantCulture))
                .RequiredIf(required?.IsValid(property.GetValue(defaults)) == false);
        }
    }

    private static string[] AcceptedValues(Type type) =>
        Type.GetTypeCode(type) switch
        {
            _ when type.IsEnum => ["string"],
            TypeCode.Double or TypeCode.Decimal or TypeCode.Single => ["integer", "number"],
            >= TypeCode.SByte and <= TypeCode.UInt64 => ["integer"],
            _ => [type.Name.ToLowerInvariant()],
        };
}
