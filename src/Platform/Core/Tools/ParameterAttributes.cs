namespace Jarvis.Platform.Core;

/// <summary>The form of an argument, by which the built-in assistant finds its value in a message.</summary>
internal enum ValueFormat
{
    None,
    Node,
    Storage,

    /// <summary>Any guest, node or storage, written as in <c>guest/100</c>.</summary>
    Resource,
    Url,
    Path,
    Volume,
    TaskId,
    Time,
    Service,
    FileName,

    /// <summary>A file name with wildcards.</summary>
    FilePattern,

    /// <summary>Another strict form, such as a cron expression. An arbitrary word is never taken for such a value.</summary>
    Strict,
}

/// <summary>Declares the form of a string parameter. A value type such as <c>RemotePath</c> needs no declaration.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class FormatAttribute(ValueFormat format) : Attribute
{
    public ValueFormat Format { get; } = format;
}

/// <summary>Declares the read whose rows have the IDs that the parameter takes.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class ValuesFromAttribute(string tool) : Attribute
{
    public string Tool { get; } = tool;
}

/// <summary>Declares words that are values of the parameter. A numbered word such as <c>net1</c> stands for any number.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class ExampleValuesAttribute(params string[] values) : Attribute
{
    public IReadOnlyList<string> Values { get; } = values;
}

/// <summary>
/// Declares that the tool adds a device if the argument is omitted. A message that asks for no addition gets the first of
/// the <see cref="ExampleValuesAttribute">example values</see>.
/// </summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class AddsIfOmittedAttribute : Attribute;
