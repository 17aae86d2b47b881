using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;

namespace Jarvis.Platform.Core;

// The handlers apply to parameters and to the members of a row, but not to a scalar result or the items of a list.
// They are public because Dapper.AOT does not use the internal types of another assembly.

/// <summary>Stores a time as Unix milliseconds.</summary>
public sealed class UnixMillisecondsHandler : DbValueHandler<DateTimeOffset>
{
    protected override void SetValueCore(DbParameter parameter, DateTimeOffset value) =>
        parameter.Value = value.ToUnixTimeMilliseconds();

    protected override DateTimeOffset Parse(object? value) => DateTimeOffset.FromUnixTimeMilliseconds((long)value!);
}

/// <summary>Stores a GUID as 16 bytes, in the order of <see cref="Guid.ToByteArray()"/>.</summary>
public sealed class GuidBytesHandler : DbValueHandler<Guid>
{
    protected override void SetValueCore(DbParameter parameter, Guid value) => parameter.Value = value.ToByteArray();

    protected override Guid Parse(object? value) => new((byte[])value!);
}

/// <summary>
/// Stores an enum by its name instead of its number. A store selects it with
/// <c>[module: TypeHandler(typeof(TEnum), typeof(EnumNameHandler&lt;TEnum&gt;))]</c>.
/// </summary>
public sealed class EnumNameHandler<TEnum> : DbValueHandler<TEnum>
    where TEnum : struct, Enum
{
    protected override void SetValueCore(DbParameter parameter, TEnum value) => parameter.Value = value.ToString();

    protected override TEnum Parse(object? value) => Enum.Parse<TEnum>((string)value!, ignoreCase: true);
}

/// <summary>
/// Passes a list as one parameter, for <c>IN (SELECT value FROM json_each(@list))</c>. Dapper's own <c>IN @list</c>
/// needs reflection.
/// </summary>
internal static class SqlList
{
    public static string From(IEnumerable<string> values) =>
        JsonSerializer.Serialize(values, SqlListJson.Default.IEnumerableString);

    public static string From(IEnumerable<long> values) =>
        JsonSerializer.Serialize(values, SqlListJson.Default.IEnumerableInt64);

    public static string From(IEnumerable<int> values) => From(values.Select(value => (long)value));

    /// <summary>For <c>IN (SELECT unhex(value) FROM json_each(@list))</c>.</summary>
    public static string From(IEnumerable<Guid> values) =>
        From(values.Select(value => Convert.ToHexString(value.ToByteArray())));
}

[JsonSerializable(typeof(IEnumerable<string>))]
[JsonSerializable(typeof(IEnumerable<long>))]
internal sealed partial class SqlListJson : JsonSerializerContext;
