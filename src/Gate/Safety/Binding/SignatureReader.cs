using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>
/// Derives tool parameters from a method or constructor signature. Unsupported parameters are collected as startup
/// errors.
/// </summary>
internal sealed class SignatureReader(
    string location,
    ICollection<string> problems,
    PathPolicy pathPolicy,
    Effect defaultEffect
)
{
    public const int DefaultMaxLength = 10_000;
    public const int DefaultMaxItems = 100;
    private readonly NullabilityInfoContext _nullability = new();

    public static bool IsInjected(Type type) =>
        type == typeof(CancellationToken) || type == typeof(ToolRun) || type == typeof(CallOrigin);

    public static string ToJsonName(string member) => JsonNamingPolicy.SnakeCaseLower.ConvertName(member);

    public ObjectType Read(IEnumerable<ParameterInfo> parameters) =>
        new([.. parameters.Where(p => !IsInjected(p.ParameterType)).Select(Read)]);

    private Parameter Read(ParameterInfo parameter)
    {
        var type = Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType;
        var nullable =
            type != parameter.ParameterType
            || !type.IsValueType && _nullability.Create(parameter).WriteState == NullabilityState.Nullable;
        var defaultValue = parameter.HasDefaultValue ? parameter.DefaultValue : null;
        if (defaultValue is not null && type.IsEnum)
        {
            defaultValue = Enum.ToObject(type, defaultValue);
        }

        if (parameter.HasDefaultValue && defaultValue is null && !nullable)
        {
            problems.Add($"{location}: the default value of {parameter.Name} cannot be determined; make it nullable");
        }

        // Redaction goes by the argument's name.
        if (type == typeof(SecretText) && !SecretRedactor.IsSecretName(ToJsonName(parameter.Name!)))
        {
            problems.Add($"{location}: {parameter.Name} is a secret, so it needs a name such as password");
        }

        var target = parameter.GetCustomAttribute<TargetAttribute>();
        target?.ApplyDefault(defaultEffect);
        if (target is not null && !CanIdentify(target.Kind, GetElementType(type) ?? type))
        {
            problems.Add($"{location}: {parameter.Name} cannot identify a {target.Kind}");
        }

        var parameterType = GetParameterType(type, parameter);
        var selectsGuests = parameter.IsDefined(typeof(SelectsGuestsAttribute));
        return new Parameter
        {
            Name = ToJsonName(parameter.Name!),
            Member = parameter.Name!,
            Type = type,
            ParameterType = selectsGuests ? new ResourceOrSelectorType(parameterType) : parameterType,
            Required = !parameter.HasDefaultValue,
            Default = defaultValue,
            AllowsNull = nullable && parameter.HasDefaultValue,
            Target = target,
            Description = parameter.GetCustomAttribute<DescriptionAttribute>()?.Description,
        };
    }

    private ParameterType GetParameterType(Type type, ParameterInfo parameter)
    {
        if (GetElementType(type) is { } element)
        {
            var (min, max) = GetLengthLimits(parameter, DefaultMaxItems);
            var elementType = GetScalarType(element, null) ?? GetRecordType(element, parameter);
            if (FindArrayType(type) is { } arrayType)
            {
                return new ArrayType(arrayType, elementType, min, max);
            }

            problems.Add($"{location}: {parameter.Name} must be declared as {element.Name}[]");
            return elementType;
        }

        return GetScalarType(type, parameter) ?? GetRecordType(type, parameter);
    }

    private ParameterType? GetScalarType(Type type, ParameterInfo? parameter)
    {
        var range = parameter?.GetCustomAttribute<RangeAttribute>();
        var (min, max) = GetLengthLimits(parameter, DefaultMaxLength);
        return type switch
        {
            _ when type == typeof(string) => new StringType(min, max),
            _ when type == typeof(SecretText) => new SecretTextType(min, max),
            _ when type == typeof(int) => new IntegerType(
                range?.Minimum as int? ?? int.MinValue,
                range?.Maximum as int? ?? int.MaxValue,
                isInt64: false
            ),
            _ when type == typeof(long) => new IntegerType(
                range?.Minimum as int? ?? long.MinValue,
                range?.Maximum as int? ?? long.MaxValue,
                isInt64: true
            ),
            _ when type == typeof(double) => new NumberType(
                range?.Minimum as double? ?? -1e9,
                range?.Maximum as double? ?? 1e9
            ),
            _ when type == typeof(bool) => new BooleanType(),
            _ when type.IsEnum => new EnumType(type),
            _ when type == typeof(VmId) => new VmIdType(),
            _ when type == typeof(GuestRef) => new GuestRefType(),
            _ when type == typeof(ClusterKey) => new TextValueType<ClusterKey>(),
            _ when type == typeof(NodeName) => new TextValueType<NodeName>(),
            _ when type == typeof(StorageId) => new TextValueType<StorageId>(),
            _ when type == typeof(ServiceUnit) => new TextValueType<ServiceUnit>(),
            _ when type == typeof(PackageName) => new TextValueType<PackageName>(),
            _ when type == typeof(VolumeId) => new TextValueType<VolumeId>(),
            _ when type == typeof(SnapshotName) => new TextValueType<SnapshotName>(),
            _ when type == typeof(TaskId) => new TextValueType<TaskId>(),
            _ when type == typeof(Moment) => new TextValueType<Moment>(),
            _ when type == typeof(ReadCommand) => new ReadCommandType(pathPolicy),
            _ when type == typeof(RemotePath) => new ParsedStringType(RemotePath.Legal, text =>
                RemotePath.Parse(text, pathPolicy)
            ),
            _ when type == typeof(PublicUrl) => new ParsedStringType(PublicUrl.Legal, PublicUrl.Parse),
            _ when type == typeof(ToolArguments) => new JsonObjectType<ToolArguments>(
                json => new(json),
                value => value.Json
            ),
            _ when type == typeof(ApiArguments) => new JsonObjectType<ApiArguments>(
                json => new(json),
                value => value.Json
            ),
            _ when type == typeof(FileHash) => new TextValueType<FileHash>(),
            _ => null,
        };
    }

    private ParameterType GetRecordType(Type type, ParameterInfo parameter)
    {
        if (
            type is { IsClass: true, IsAbstract: false }
            && type.Namespace?.StartsWith("System", StringComparison.Ordinal) != true
            && type.GetConstructors() is [var constructor]
            && constructor.GetParameters() is { Length: > 0 } members
            && members.All(m => type.GetProperty(m.Name!) is not null && m.ParameterType != type)
        )
        {
            return new RecordType(
                constructor,
                new SignatureReader($"{location}: {parameter.Name}", problems, pathPolicy, defaultEffect).Read(members)
            );
        }

        problems.Add($"{location}: {parameter.Name} has the unsupported type {type.Name}");
        return new BooleanType();
    }

    private static (int Least, int Most) GetLengthLimits(ParameterInfo? parameter, int defaultMax)
    {
        if (parameter?.GetCustomAttribute<LengthAttribute>() is { } length)
        {
            return (length.MinimumLength, length.MaximumLength);
        }

        return (
            parameter?.GetCustomAttribute<MinLengthAttribute>()?.Length ?? 0,
            parameter?.GetCustomAttribute<MaxLengthAttribute>()?.Length ?? defaultMax
        );
    }

    /// <summary>Native AOT cannot create an array type at run time, so other lists must be declared as arrays.</summary>
    private static Type? FindArrayType(Type list) =>
        list switch
        {
            { IsArray: true } => list,
            _ when list == typeof(IReadOnlyList<string>) => typeof(string[]),
            _ when list == typeof(IReadOnlyList<int>) => typeof(int[]),
            _ when list == typeof(IReadOnlyList<VmId>) => typeof(VmId[]),
            _ when list == typeof(IReadOnlyList<GuestRef>) => typeof(GuestRef[]),
            _ when list == typeof(IReadOnlyList<NodeName>) => typeof(NodeName[]),
            _ when list == typeof(IReadOnlyList<JobStepCall>) => typeof(JobStepCall[]),
            _ => null,
        };

    private static Type? GetElementType(Type type)
    {
        if (type.IsArray)
        {
            return type.GetElementType();
        }

        return type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IReadOnlyList<>)
            ? type.GetGenericArguments()[0]
            : null;
    }

    private static bool CanIdentify(Kind kind, Type type) =>
        kind switch
        {
            Kind.Guest => type == typeof(GuestRef) || type == typeof(VmId),
            Kind.Node => type == typeof(NodeName),
            Kind.Service => type == typeof(ServiceUnit),
            Kind.Storage => type == typeof(StorageId),
            Kind.Volume => type == typeof(VolumeId),
            _ => type == typeof(string),
        };
}
