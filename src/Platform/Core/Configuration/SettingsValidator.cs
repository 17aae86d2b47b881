using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Reflection;

namespace Jarvis.Platform.Core;

/// <summary>
/// Validates the configuration against every options class before the host is built, so that one start reports all
/// errors.
/// </summary>
internal sealed class SettingsValidator(IConfiguration configuration, IEnumerable<Assembly> assemblies)
{
    private readonly List<string> _errors = [];
    private readonly IReadOnlyList<SettingsClass> _classes = SettingsClass.Discover(assemblies);

    /// <summary>Returns one message per error, with the key and its allowed values.</summary>
    public IReadOnlyList<string> GetErrors()
    {
        _errors.Clear();
        foreach (var settings in _classes)
        {
            var section = configuration.GetSection(settings.Section);
            if (settings.Many)
            {
                foreach (var entry in section.GetChildren())
                {
                    CheckEntry(entry, settings.Type);
                }
            }
            else
            {
                CheckClass(section, settings.Type);
            }
        }

        if (configuration.GetSection("Kestrel:Endpoints").Exists())
        {
            _errors.Add("Kestrel:Endpoints is not used; set Server:Address and Server:Port.");
        }

        CheckLogLevels();
        return _errors;
    }

    /// <summary>Returns a warning for each key and environment variable that looks like a setting but has no effect.</summary>
    public IReadOnlyList<UnknownSetting> FindUnknownSettings(
        IReadOnlyList<string> variables,
        IEnumerable<Setting>? declared = null
    ) => new UnknownSettings(new SettingsCatalog(_classes)).Find(configuration, variables, declared ?? []);

    private void CheckLogLevels()
    {
        foreach (var (key, value) in configuration.GetSection("Logging").AsEnumerable())
        {
            if (
                value is { Length: > 0 }
                && key.Contains(":LogLevel:", StringComparison.OrdinalIgnoreCase)
                && !Enum.TryParse<LogLevel>(value, ignoreCase: true, out _)
            )
            {
                _errors.Add(
                    $"{key} '{value}' is invalid: expected one of {string.Join(", ", Enum.GetNames<LogLevel>())}."
                );
            }
        }
    }

    private void CheckEntry(IConfigurationSection entry, Type type)
    {
        if (entry.Value is { Length: > 0 })
        {
            _errors.Add(
                $"{entry.Path} is invalid: {ConfigurationPath.GetParentPath(entry.Path)} must be a list of "
                    + $"objects, such as [{{ … }}]."
            );
            return;
        }

        CheckClass(entry, type);
    }

    private void CheckClass(IConfigurationSection section, Type type)
    {
        var errorCount = _errors.Count;
        foreach (var property in SettingsClass.GetSettings(type))
        {
            CheckConversion(section.GetSection(property.Name), property);
        }

        if (_errors.Count > errorCount)
        {
            return;
        }

        var bound = section.Get(type) ?? Activator.CreateInstance(type)!;
        foreach (var property in SettingsClass.GetSettings(type))
        {
            CheckRules(section.GetSection(property.Name), property, bound);
        }

        if (_errors.Count > errorCount || bound is not IValidatableObject validatable)
        {
            return;
        }

        _errors.AddRange(
            validatable
                .Validate(new ValidationContext(bound))
                .Select(r => $"{section.Path}:{r.MemberNames.FirstOrDefault()}: {r.ErrorMessage}")
        );
    }

    private void CheckConversion(IConfigurationSection section, PropertyInfo property)
    {
        var element = SettingTypes.GetElementType(property.PropertyType);
        if (SettingTypes.IsNested(element ?? property.PropertyType))
        {
            if (element is null)
            {
                CheckClass(section, property.PropertyType);
            }
            else
            {
                foreach (var entry in section.GetChildren())
                {
                    CheckEntry(entry, element);
                }
            }

            return;
        }

        foreach (var entry in element is null ? [section] : section.GetChildren())
        {
            if (NumericHost.GetOctalError(entry.Value) is { } octalError)
            {
                _errors.Add($"{entry.Path}{FormatValue(property, entry.Value)} is invalid. {octalError}");
                continue;
            }

            if (
                property.IsDefined(typeof(ProxmoxAddressAttribute))
                && ProxmoxAddress.Parse(entry.Value ?? "") is not null
            )
            {
                continue;
            }

            if (entry.Value is { } text && !CanConvert(text, element ?? property.PropertyType))
            {
                var converted = SettingValues.ReadDuration(property, text) is { } duration
                    ? $"got {SettingValues.Format(duration.Amount)} {duration.Unit}, but "
                    : "";
                _errors.Add(
                    $"{entry.Path}{FormatValue(property, text)} is invalid: {converted}expected {SettingTypes.DescribeAllowedValues(property)}."
                );
            }
            else if (entry.GetChildren().Any())
            {
                _errors.Add($"{entry.Path} is invalid: expected a single value, but found a list or an object.");
            }
        }
    }

    private void CheckRules(IConfigurationSection section, PropertyInfo property, object bound)
    {
        foreach (var rule in property.GetCustomAttributes<ValidationAttribute>())
        {
            var context = new ValidationContext(bound) { DisplayName = section.Path, MemberName = property.Name };
            if (Validate(rule, property.GetValue(bound), context) is not { } failure)
            {
                continue;
            }

            _errors.Add(
                rule is RangeAttribute or RegularExpressionAttribute
                    ? $"{section.Path}{FormatValue(property, section.Value)} is invalid: expected {SettingTypes.DescribeAllowedValues(property)}."
                    : $"{section.Path}: {failure.ErrorMessage}"
            );
            return;
        }
    }

    private static ValidationResult? Validate(ValidationAttribute rule, object? value, ValidationContext context)
    {
        try
        {
            return rule.GetValidationResult(value, context);
        }
        catch (OverflowException)
        {
            // A range with integer limits converts the value to an integer first.
            return new("The value is out of range.");
        }
    }

    private static bool CanConvert(string text, Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type == typeof(string))
        {
            return !text.Contains('\0', StringComparison.Ordinal);
        }

        if (type == typeof(Uri))
        {
            return Uri.TryCreate(text, UriKind.Absolute, out _);
        }

        if (type.IsEnum)
        {
            return Enum.TryParse(type, text, ignoreCase: true, out var value) && Enum.IsDefined(type, value);
        }

        try
        {
            var converted = TypeDescriptor.GetConverter(type).ConvertFromInvariantString(text);
            return converted is double number ? double.IsFinite(number) : converted is not null;
        }
        catch (Exception e)
            when (e is ArgumentException or FormatException or NotSupportedException or OverflowException)
        {
            return false;
        }
    }

    // Omits values that may be secrets, such as a password pasted into a setting for its file name.
    private static string FormatValue(PropertyInfo property, string? value) =>
        value is null
        || value.Length > 80
        || property.Name.Contains("Password", StringComparison.Ordinal)
        || property.Name.Contains("Token", StringComparison.Ordinal)
            ? ""
            : $" '{value}'";
}
