namespace Jarvis.Simulator.Frigate;

/// <summary>
/// A minimal H.264 encoder for nearly static video: each 16x16 macroblock is either skipped or stored uncompressed
/// (I_PCM).
/// </summary>
/// <param name="width">The width in pixels, a multiple of 16.</param>
/// <param name="height">The height in pixels, a multiple of 16.</param>
internal sealed class H264Encoder(int width, int height)
{
    private const int MacroblockSize = 16;
    private const int ChromaBlockSize = MacroblockSize / 2;

    /// <summary>
    /// Smaller differences are invisible. Without a threshold, the changing daylight would update every block.
    /// </summary>
    private const int ChangeThreshold = 3;

    private readonly byte[] previousFrame = new byte[width * height * 3 / 2];
    private uint frameNumber;

    public int Width => width;

    public int Height => height;

    /// <summary>The decoder configuration record (avcC) that an MP4 stores before the frames.</summary>
    public byte[] DecoderConfiguration
    {
        get
        {
            var sps = CreateSps();
            var pps = CreatePps();
            return [1, .. sps.AsSpan(1, 3), 0xFF, 0xE1, 0, (byte)sps.Length, .. sps, 1, 0, (byte)pps.Length, .. pps];
        }
    }

    /// <summary>Encodes the next frame as a length-prefixed NAL unit.</summary>
    /// <param name="planes">The Y, Cb and Cr planes, each with one byte per pixel.</param>
    /// <param name="isKeyframe">Whether the frame is independent of earlier ones, as the first must be.</param>
    public byte[] Encode(IReadOnlyList<byte[]> planes, bool isKeyframe)
    {
        var unitWriter = new NalUnitWriter();
        var skipRun = 0u;
        frameNumber = isKeyframe ? 0 : (frameNumber + 1) % 256;
        unitWriter.Add(8, isKeyframe ? 0x65u : 0x61);
        unitWriter.AddExpGolomb(0);
        unitWriter.AddExpGolomb(isKeyframe ? 7u : 5);
        unitWriter.AddExpGolomb(0);
        unitWriter.Add(8, frameNumber);
        if (isKeyframe)
        {
            unitWriter.AddExpGolomb(0);
        }

        // Default reference list and reference marking, with the deblocking filter disabled.
        unitWriter.Add(isKeyframe ? 2 : 3, 0);
        unitWriter.AddExpGolomb(0);
        unitWriter.AddExpGolomb(1);
        Span<byte> block = stackalloc byte[MacroblockSize * MacroblockSize * 3 / 2];
        for (var blockIndex = 0; blockIndex < width * height / (MacroblockSize * MacroblockSize); blockIndex++)
        {
            ReadMacroblock(planes, blockIndex, block);
            if (!isKeyframe && !HasChanged(block, blockIndex * block.Length))
            {
                skipRun++;
                continue;
            }

            if (!isKeyframe)
            {
                unitWriter.AddExpGolomb(skipRun);
            }

            unitWriter.AddExpGolomb(isKeyframe ? 25u : 30);
            unitWriter.Add(block);
            block.CopyTo(previousFrame.AsSpan(blockIndex * block.Length));
            skipRun = 0;
        }

        if (skipRun > 0)
        {
            unitWriter.AddExpGolomb(skipRun);
        }

        var unit = unitWriter.ToNalUnit();
        return [.. Mp4Writer.UInt32Fields((uint)unit.Length), .. unit];
    }

    private bool HasChanged(ReadOnlySpan<byte> block, int offset)
    {
        for (var i = 0; i < block.Length; i++)
        {
            if (Math.Abs(block[i] - previousFrame[offset + i]) > ChangeThreshold)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Copies a macroblock: the luma of each pixel, then Cb and Cr averaged over 2x2 pixels.</summary>
    private void ReadMacroblock(IReadOnlyList<byte[]> planes, int blockIndex, Span<byte> block)
    {
        var topLeft =
            (blockIndex / (width / MacroblockSize) * MacroblockSize * width)
            + (blockIndex % (width / MacroblockSize) * MacroblockSize);
        for (var row = 0; row < MacroblockSize; row++)
        {
            planes[0].AsSpan(topLeft + (row * width), MacroblockSize).CopyTo(block[(row * MacroblockSize)..]);
        }

        for (var i = 0; i < ChromaBlockSize * ChromaBlockSize * 2; i++)
        {
            var plane = planes[1 + (i / (ChromaBlockSize * ChromaBlockSize))];
            var pixel =
                topLeft
                + (i % (ChromaBlockSize * ChromaBlockSize) / ChromaBlockSize * 2 * width)
                + (i % ChromaBlockSize * 2);
            block[(MacroblockSize * MacroblockSize) + i] = (byte)(
                (plane[pixel] + plane[pixel + 1] + plane[pixel + width] + plane[pixel + width + 1] + 2) / 4
            );
        }
    }

    /// <summary>The sequence parameter set: frame size and full-range values (0 to 255, as in JPEG).</summary>
    private byte[] CreateSps()
    {
        var unitWriter = new NalUnitWriter();
        unitWriter.Add(32, 0x6742C01E);
        foreach (var value in (uint[])[0, 4, 2, 1])
        {
            unitWriter.AddExpGolomb(value);
        }

        unitWriter.Add(1, 0);
        unitWriter.AddExpGolomb((uint)(width / MacroblockSize) - 1);
        unitWriter.AddExpGolomb((uint)(height / MacroblockSize) - 1);
        unitWriter.Add(7, 0b1101001);
        unitWriter.Add(5, 0b10111);
        unitWriter.Add(24, 0x010106);
        unitWriter.Add(6, 0);
        return unitWriter.ToNalUnit();
    }

    private static byte[] CreatePps()
    {
        var unitWriter = new NalUnitWriter();
        unitWriter.Add(8, 0x68);
        unitWriter.Add(2, 0b11);
        unitWriter.Add(2, 0);
        unitWriter.Add(3, 0b111);
        unitWriter.Add(3, 0);
        unitWriter.Add(3, 0b111);
        unitWriter.Add(3, 0b100);
        return unitWriter.ToNalUnit();
    }

    /// <summary>Writes an H.264 NAL unit bit by bit.</summary>
    private sealed class NalUnitWriter
    {
        private readonly List<byte> bytes = [];
        private uint pendingBits;
        private int pendingCount;

        public void Add(int count, uint value)
        {
            while (count-- > 0)
            {
                pendingBits = (pendingBits << 1) | ((value >> count) & 1);
                if (++pendingCount == 8)
                {
                    bytes.Add((byte)pendingBits);
                    pendingBits = 0;
                    pendingCount = 0;
                }
            }
        }

        /// <summary>Writes an unsigned Exp-Golomb code.</summary>
        public void AddExpGolomb(uint value)
        {
            var length = 32 - System.Numerics.BitOperations.LeadingZeroCount(value + 1);
            Add(length - 1, 0);
            Add(length, value + 1);
        }

        /// <summary>Pads to a byte boundary, then writes the bytes.</summary>
        public void Add(ReadOnlySpan<byte> data)
        {
            Add((8 - pendingCount) % 8, 0);
            bytes.AddRange(data);
        }

        /// <summary>
        /// Ends the unit and inserts emulation prevention bytes, so that no data looks like a start code.
        /// </summary>
        public byte[] ToNalUnit()
        {
            Add(1, 1);
            Add((8 - pendingCount) % 8, 0);
            var unit = new List<byte>(bytes.Count + 16);
            var zeros = 0;
            foreach (var value in bytes)
            {
                if (zeros == 2 && value <= 3)
                {
                    unit.Add(3);
                    zeros = 0;
                }

                unit.Add(value);
                zeros = value == 0 ? zeros + 1 : 0;
            }

            return [.. unit];
        }
    }
}
