<!--
  Makes the script of the editor, ../target/page/editor.js, of ../src/main/page/editor and CodeMirror, unless nothing has changed.
  Called by pom.xml, which brings the packages.
-->
<project name="editor" default="script">
  <property name="work" location="${basedir}/target"/>
  <property name="script" location="${basedir}/../target/page/editor.js"/>

  <target name="check">
    <checksum totalproperty="inputs" todir="${work}/checksums" forceoverwrite="true">
      <fileset dir="${work}/packages"/>
      <fileset dir="${basedir}/../src/main/page/editor"/>
      <fileset dir="${basedir}" includes="*.xml"/>
    </checksum>
    <condition property="made">
      <and>
        <available file="${script}"/>
        <resourcecontains resource="${work}/made-of" substring="${inputs}"/>
      </and>
    </condition>
  </target>

  <target name="script" depends="check" unless="made">
    <delete dir="${work}/node_modules"/>
    <unzip dest="${work}/node_modules">
      <fileset dir="${work}/packages"/>
      <patternset includes="**/package.json **/*.js **/LICENSE" excludes="**/test/** **/rollup.config.js"/>
      <firstmatchmapper>
        <regexpmapper from="^META-INF/resources/webjars/(\w+)__([^/]+)/[^/]+/(.*)$" to="@\1/\2/\3"/>
        <regexpmapper from="^META-INF/resources/webjars/([^/]+)/[^/]+/(.*)$" to="\1/\2"/>
      </firstmatchmapper>
    </unzip>
    <!-- Closure Compiler has a mark of its own for calls that can be left out if nothing needs their value. -->
    <replace dir="${work}/node_modules" includes="**/*.js" token="/*@__PURE__*/" value="/** @pureOrBreakMyCode */ "/>
    <sync todir="${work}/editor">
      <fileset dir="${basedir}/../src/main/page/editor"/>
    </sync>
    <java classname="com.google.javascript.jscomp.CommandLineRunner" classpathref="maven.plugin.classpath"
          fork="true" dir="${work}" failonerror="true">
      <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
      <arg line="--js editor/*.js --js node_modules/**.js --js node_modules/**package.json"/>
      <arg line="--module_resolution NODE --dependency_mode PRUNE --entry_point editor/editor.js"/>
      <arg line="--compilation_level SIMPLE --assume_function_wrapper --emit_use_strict=false --rewrite_polyfills=false"/>
      <arg line="--language_in ECMASCRIPT_NEXT --language_out ECMASCRIPT_NEXT --warning_level QUIET --jscomp_off=*"/>
      <arg line="--js_output_file compiled.js"/>
    </java>
    <concat destfile="${script}" encoding="UTF-8" outputencoding="UTF-8">
      <string value="/* Contains CodeMirror, which has this licence:&#10;"/>
      <file file="${work}/node_modules/@codemirror/view/LICENSE"/>
      <string value="*/&#10;(function(){"/>
      <file file="${work}/compiled.js"/>
      <string value="})();&#10;"/>
    </concat>
    <echo file="${work}/made-of" message="${inputs}"/>
  </target>
</project>
