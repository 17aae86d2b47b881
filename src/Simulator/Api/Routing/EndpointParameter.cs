using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Simulator.Api;

internal enum PveParameterType
{
    Text,
    Integer,
    Number,
    Boolean,
    Array,
}

/// <summary>One parameter as the endpoint table declares it, e.g. <c>limit?:integer(0..)=50</c> or <c>net[n]?</c>.</summary>
internal sealed record EndpointParameter(string Name, PveParameterType Type, bool Optional)
{
    public double Minimum { get; init; } = double.NegativeInfinity;
    public double Maximum { get; init; } = double.PositiveInfinity;
    public string[]? Values { get; init; }
    public string? Format { get; init; }

    /// <summary>Only shown in the schema.</summary>
    public string? Default { get; init; }
    public string TypeName => Type == PveParameterType.Text ? "string" : Type.ToString().ToLowerInvariant();

    /// <summary>The name without the [n] of a numbered parameter, which matches name0, name1 and so on.</summary>
    public string BaseName => IsNumbered ? Name[..^3] : Name;
    public bool IsNumbered => Name.EndsWith("[n]", StringComparison.Ordinal);

    public static EndpointParameter ForPath(string name) =>
        Parse(
            name switch
            {
                "vmid" or "node" or "storage" or "snapname" => $"{name}:{name}",
                "pos" => "pos:integer(0..)",
                _ => name,
            }
        );

    public static EndpointParameter Parse(string text)
    {
        if (text.Split('=') is [var declaration, var defaultValue])
        {
            return Parse(declaration) with { Default = defaultValue };
        }

        var colon = text.IndexOf(':', StringComparison.Ordinal);
        var name = colon < 0 ? text : text[..colon];
        var type = colon < 0 ? "string" : text[(colon + 1)..];
        var open = type.IndexOf('(', StringComparison.Ordinal);
        var detail = open < 0 ? "" : type[(open + 1)..^1];
        var kind = open < 0 ? type : type[..open];
        var parameter = new EndpointParameter(name.TrimEnd('?'), ParseType(kind), name.EndsWith('?'));
        return kind switch
        {
            "enum" => parameter with { Values = detail.Split('|') },
            "integer" or "number" when detail.Length > 0 => parameter with
            {
                Minimum = ParseBound(detail.Split("..")[0], double.NegativeInfinity),
                Maximum = ParseBound(detail.Split("..")[1], double.PositiveInfinity),
            },
            "vmid" => parameter with { Format = kind, Minimum = 100, Maximum = 999_999_999 },
            _ => parameter with
            {
                Format = kind is "string" or "integer" or "number" or "boolean" or "array" ? null : kind,
            },
        };
    }

    /// <summary>Returns Proxmox's error message for the values, or null if they are valid.</summary>
    public string? Validate(string[] values)
    {
        if (Type == PveParameterType.Array)
        {
            return null;
        }

        if (values.Length > 1)
        {
            return $"type check ('{TypeName}') failed - got ARRAY";
        }

        var value = values[0];
        return Type switch
        {
            PveParameterType.Boolean when value is not ("0" or "1") => $"type check ('boolean') failed - got '{value}'",
            PveParameterType.Integer when Format == "vmid" && !Regex.IsMatch(value, @"^[1-9][0-9]{2,8}$") =>
                "invalid format - value does not look like a valid VM ID",
            PveParameterType.Integer
                when !long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _) =>
                $"type check ('integer') failed - got '{value}'",
            PveParameterType.Number
                when !double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out _) =>
                $"type check ('number') failed - got '{value}'",
            PveParameterType.Integer or PveParameterType.Number => CheckRange(
                double.Parse(value, CultureInfo.InvariantCulture)
            ),
            _ when Values is not null && !Values.Contains(value) =>
                $"value '{value}' does not have a value in the enumeration '{string.Join(", ", Values)}'",
            _ => Format is not null ? ParameterFormats.Check(Format, value) : null,
        };
    }

    public static bool? AsBoolean(string value) =>
        value.ToLowerInvariant() switch
        {
            "1" or "on" or "yes" or "true" => true,
            "0" or "off" or "no" or "false" => false,
            _ => null,
        };

    private static PveParameterType ParseType(string kind) =>
        kind switch
        {
            "integer" or "vmid" => PveParameterType.Integer,
            "number" => PveParameterType.Number,
            "boolean" => PveParameterType.Boolean,
            "array" => PveParameterType.Array,
            _ => PveParameterType.Text,
        };

    private static double ParseBound(string text, double defaultValue) =>
        text.Length == 0 ? defaultValue : double.Parse(text, CultureInfo.InvariantCulture);

    private string? CheckRange(double value)
    {
        if (value < Minimum)
        {
            return $"value must have a minimum value of {Minimum}";
        }

        return value > Maximum ? $"value must have a maximum value of {Maximum}" : null;
    }
}
